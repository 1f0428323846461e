using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Verdicts;

internal sealed record RunVerdict(ImmutableArray<CheckResult> Results)
{
    /// <summary>Reports read these many times. A field would be copied by <c>with</c>, and become stale.</summary>
    private static readonly ConditionalWeakTable<RunVerdict, StrongBox<ImmutableArray<Untested>>> Gaps = [];

    /// <summary>The root causes of the findings, in order of first appearance.</summary>
    public ImmutableArray<Cause> Causes { get; init; } = [];

    /// <summary>Whether the run was last checked with <c>--accept-known</c>; null in older verdicts.</summary>
    public bool? AcceptsKnown { get; init; }

    /// <summary>The total number of violations of each kind, including unlisted ones. Empty in old verdicts.</summary>
    public ImmutableArray<FindingCount> Counts { get; init; } = [];

    /// <summary>The distinct combinations of phase, cluster event and faults that the run covered.</summary>
    public ImmutableArray<Situation> Situations { get; init; } = [];

    /// <summary>The workarounds that the suite applied for known issues, with counts.</summary>
    public ImmutableArray<WorkaroundCount> Workarounds { get; init; } = [];

    /// <summary>
    /// For each known issue with an explanation rule, its trigger count and the evidence that it accounts for.
    /// </summary>
    public ImmutableArray<IssueOutcome> Issues { get; init; } = [];

    /// <summary>The checkers' results without the evidence that known issues explain; empty if they explain nothing.</summary>
    public ImmutableArray<CheckResult> Remaining { get; init; } = [];

    /// <summary>How long the cluster took to recover from each fault that was healed.</summary>
    public ImmutableArray<RecoveryTime> Recoveries { get; init; } = [];

    /// <summary>Everything that the checkers report as untested, each item once.</summary>
    public ImmutableArray<Untested> NotTested => Results.IsDefault ? [] : Gaps.GetValue(this, static run =>
        new([.. BlindChecks.Merge(run.Results.Concat(run.Remaining).SelectMany(result => result.NotTested))])).Value;

    /// <summary>The most severe checker verdict; <see cref="Verdict.Unknown"/> if no checker ran.</summary>
    public Verdict Verdict => Results.IsDefaultOrEmpty ? Verdict.Unknown : Results.Max(result => result.Verdict);

    /// <summary>Why requests failed or were slow. Empty in old verdicts.</summary>
    internal ImmutableArray<RequestCount> Requests { get; init; } = [];

    /// <summary>The number of each workload's requests that were actually checked. Empty in old verdicts.</summary>
    internal ImmutableArray<DecidedShare> Shares { get; init; } = [];

    /// <summary>The ids of unconfirmed bugs that would have excused a new cause. They are not stored.</summary>
    internal ImmutableArray<string> Resembled { get; init; } = [];

    /// <summary>Whether an earlier release let the only new violation pass, because it did not recur.</summary>
    internal bool PassedAsRare { get; init; }

    /// <summary>
    /// Runs all checkers. One that throws yields <see cref="Verdict.Unknown"/> without affecting the others, except
    /// that cancellation propagates to the caller.
    /// </summary>
    public static RunVerdict Judge(RunRecord run, IEnumerable<IChecker> checkers, CancellationToken cancellationToken)
    {
        // Each checker under way holds its own tables, so more of them would cost memory.
        const int AtOnce = 2;
        var lanes = checkers.Index().GroupBy(checker => checker.Item as IConcurrentChecker).ToList();
        var results = new CheckResult[lanes.Sum(lane => lane.Count())];
        try
        {
            Parallel.ForEach(
                Partitioner.Create(lanes, EnumerablePartitionerOptions.NoBuffering),
                new ParallelOptions { MaxDegreeOfParallelism = Math.Clamp(lanes.Count, 1, AtOnce) },
                lane =>
                {
                    foreach (var (index, checker) in lane)
                        results[index] = RunChecker(checker, run, cancellationToken);
                });
        }
        catch (AggregateException cancelled)
        {
            ExceptionDispatchInfo.Throw(cancelled.InnerExceptions[0]);
        }

        return new RunVerdict([.. results]) { Workarounds = WorkaroundCount.In(run.Timeline) };
    }

    /// <summary>Lets a finding in a renamed log, store or snapshot keep the signature of its place.</summary>
    private static CheckResult AddKnownFiles(CheckResult result, RunRecord run)
    {
        var renamed = run.Disks.SelectMany(image => image.Files).Where(file => file.KnownPath != file.Path)
            .ToLookup(file => file.Path, file => file.KnownPath, StringComparer.Ordinal);
        return renamed.Count == 0 ? result : result with
        {
            Findings = [.. result.Findings.Select(Add)],
            Unlisted = [.. result.Unlisted.Select(item => (Add(item.Like), item.Count))],
        };

        Finding Add(Finding finding) => finding with { KnownFile = renamed[finding.File ?? ""].FirstOrDefault() };
    }

    private static CheckResult RunChecker(IChecker checker, RunRecord run, CancellationToken cancellationToken)
    {
        try
        {
            return AddKnownFiles(checker.Check(run, cancellationToken), run);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            var finding = new Finding(EvidenceKinds.CheckerFailed, $"The checker {checker.Name} failed with an internal error: {e.GetType().Name}: {e.Message}") { IsDoubt = true };
            return new CheckResult(checker.Name, Verdict.Unknown, [finding], ImmutableSortedDictionary<string, long>.Empty);
        }
    }
}
