using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Consistency.StoredValues;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>
/// Pinpoints the faulty requests on keys that a model rejected, by checking each against the rows stored before and
/// after it. A key with no faulty request keeps its original finding.
/// </summary>
/// <remarks>
/// <see cref="CommitIndex"/> supplies a key's commits, <see cref="KeyCommits"/> scores each pairing of request and
/// commit, and <see cref="StepSearch"/> finds the cheapest order.
/// </remarks>
internal sealed class StepAnalysis(RunEvidence evidence)
{
    /// <summary>
    /// If more than this many kinds of request show the same wrong effect, they are reported as one bug.
    /// </summary>
    private const int MaxKinds = 3;

    private readonly long _clocksUntil = TouchedClocks.Since(evidence.Run.Timeline);
    private readonly Dictionary<string, List<StepPlacement>?> _ofFailures = new(StringComparer.Ordinal);
    private int _edits;

    private CommitIndex Log => CommitIndex.Of(evidence);

    /// <summary>The history's operations by key, including the edits that known-issue rules have made so far.</summary>
    private ILookup<string?, Call> Calls
    {
        get
        {
            if (field is not null && _edits == evidence.History.Edits)
                return field;
            _edits = evidence.History.Edits;
            return field = CallTable.Pair(evidence.History.ApplyTo(evidence.Run).History)
                .ToLookup(call => call.Key, StringComparer.Ordinal);
        }
    }

    private NodeClock Clock => field ??= new NodeClock(LogProofs.Read(evidence), _clocksUntil);

    public static StepAnalysis Of(RunEvidence evidence) => evidence.GetOrCreate(() => new StepAnalysis(evidence));

    /// <summary>
    /// Checks whether a result comes from the Redis or DynamoDB model, whose stored rows can be decoded.
    /// </summary>
    public static bool Covers(CheckResult result) =>
        result.Model is RedisHistory.ModelName or ServiceHistory.DynamoModel;

    /// <param name="isExcused">Whether a known issue accepts a finding.</param>
    public CheckResult Apply(CheckResult result, Predicate<Finding> isExcused)
    {
        if (!result.HasIndependentKeys || result.Unexplained.IsEmpty)
            return result;

        var listed = new ConcurrentDictionary<(string Kind, string Step), bool>();
        var found = result.Unexplained.Select(finding => finding with { Checker = result.Checker })
            .GroupBy(finding => finding.Key, StringComparer.Ordinal)
            .SelectMany(same => Explain(result.Model!, [.. same], isExcused, name => listed.GetOrAdd(
                (same.First().Kind, name), one => isExcused(new Finding(one.Kind, "") { Step = one.Step }))))
            .ToList();
        var findings = MergeKinds(found, isExcused).Concat(result.Findings.Except(result.Unexplained))
            .DistinctBy(
                one => one.Variant is null && !one.IsDoubt ? (object)one : (one.Kind, one.Subject ?? one.Message))
            .ToImmutableArray();
        var verdict = findings.All(one => one.IsDoubt) ? result.Verdict : Verdict.Invalid;
        return result with { Findings = findings, Verdict = verdict };
    }

    /// <summary>Checks whether a Redis request used a key whose rows a known bug had left inconsistent.</summary>
    public bool MetDamage(Attempt attempt, Predicate<string> accepts)
    {
        if (!RedisKeys.AreNamedBy(attempt) || attempt.Invocation.Key is not { } key)
            return false;
        if (!_ofFailures.TryGetValue(key, out var placements))
            _ofFailures[key] = placements = FindWrongSteps(RedisHistory.ModelName, key, _ => false);
        return (
            from place in placements ?? []
            where place.Commit is { } commit && Log.SpanOf(commit).After < attempt.Completion.Index
                && !place.Faults.IsEmpty
            let triggers = place.Step?.ListTriggers(Store(one => one.Timestamp < place.Commit!.Timestamp)) ?? []
            where place.Faults.Any(fault => accepts(fault.Name)) || triggers.Any(trigger => accepts(trigger.Name))
            let rows = Store(
                one => one.Timestamp <= place.Commit!.Timestamp || Log.SpanOf(one).Before <= attempt.Invocation.Index)
            from owner in RedisKeys.Of(attempt).Where(place.Commit!.ClientKeys.Contains)
            select new StoredKey(new RedisRows(rows[owner], evidence.Run.RemovePadding), Clock.ToRunTime))
            .Any(stored => !stored.IsLegal);

        RowSet Store(Func<LoggedCommit, bool> counts) =>
            Log.CommitsOf(key)!.Where(counts).Aggregate(RowSet.Empty, (all, one) => all.With(one.Stored));
    }

    /// <summary>
    /// Checks whether a DynamoDB table was not found because the preceding <c>CreateTable</c> was acknowledged although
    /// its write failed.
    /// </summary>
    public bool MissedTable(Attempt attempt, Predicate<string> accepts)
    {
        const string Create = "CreateTable";
        var answered = (attempt.Completion.Value.Items ?? []).Take(attempt.AnsweredSteps)
            .Select(step => step.Items?.FirstOrDefault().Text).ToList();
        var span = new HistorySpan(attempt.Invocation.Index, attempt.Completion.Index);
        return answered is [.., Create] && attempt.Invocation.Key is { } key
            && attempt.Completion.Error?.StartsWith("ResourceNotFoundException", StringComparison.Ordinal) == true
            && accepts(WrongStepsExplanation.NameFailedWrite(Create))
            && Log.HasTables && Log.MayHaveFailed(key, span)
            && Log.CommitsOf(key)?.Count(CreatesTable) < answered.Count(name => name == Create);

        bool CreatesTable(LoggedCommit commit) => Log.SpanOf(commit).After < span.Before
            && commit.Stored.Any(row => row.Value is not null && RowName.Is(row.Key, RowFamily.Table));
    }

    private static IEnumerable<Finding> MergeKinds(List<Finding> findings, Predicate<Finding> isExcused)
    {
        var widespread = findings.Where(finding => finding.Step is not null && !isExcused(finding))
            .GroupBy(finding => WrongStepsExplanation.Generalize(finding.Step!), StringComparer.Ordinal)
            .Where(same => same.DistinctBy(finding => finding.Step, StringComparer.Ordinal).Count() > MaxKinds)
            .SelectMany(same => same, (same, finding) => (finding, same.Key))
            .ToLookup(one => one.finding, one => one.Key);
        return findings.Select(finding => widespread[finding].FirstOrDefault() is { } name
            ? finding with { Step = name, Diagnosis = name }
            : finding);
    }

    private List<Finding> Explain(
        string model, List<Finding> rejections, Predicate<Finding> isExcused, Predicate<string> isListed)
    {
        var first = rejections[0];
        if (rejections.TrueForAll(isExcused) || FindWrongSteps(model, first.Key!, isListed) is not { } placements)
            return rejections;
        evidence.LooselyChecked.UnionWith(
            placements.Where(one => one.IsApproximate).Select(one => one.Step!.Call.CompleteIndex));

        var steps = placements.SelectMany(one => one.Faults, (one, fault) => Report(first, one, fault)).ToList();
        var deviations =
            placements.SelectMany(one => one.Deviations, (one, deviation) => Report(model, first, one, deviation));
        if (steps.Exists(isExcused) || (steps.Count == 0 && placements.Exists(one => one.LeavesOtherRows)))
            return [.. steps, .. deviations];

        // One client's wrong reply has a name already, unless it only reveals what an earlier step left behind.
        if (steps.Count == 0 || first.IsDoubt || (first.Variant is not null && !placements.Exists(one =>
            one.Faults.Any(fault => fault.Effect == StepEffects.OldRows))))
            return rejections;
        return [steps[0] with { Message = $"{steps[0].Message} {first.Message}" }, .. steps.Skip(1), .. deviations];
    }

    /// <summary>
    /// Pairs a key's requests with its logged commits, and returns the pairs that do not fit the model. Returns null if
    /// the log is incomplete or the rows cannot be decoded.
    /// </summary>
    private List<StepPlacement>? FindWrongSteps(string model, string key, Predicate<string> isListed)
    {
        try
        {
            if (Log.CommitsOf(key) is not { } commits)
                return null;
            IRowModel rows = model == RedisHistory.ModelName
                ? new RedisRowModel(Calls[key], Clock, _clocksUntil, evidence.Run.RemovePadding)
                {
                    HasSeveralGroups = Log.Replay.Groups.Count > 1,
                }
                : Log.HasTables
                    ? new DynamoRowModel(Calls[key], Log.Replay.Groups.Count > 1)
                    : throw StoredMessage.Unknown();
            var search = new StepSearch(new KeyCommits(Log, rows, commits) { IsListed = isListed }, rows.Steps);
            return [.. search.Run(evidence.CancellationToken)];
        }
        catch (Exception exception) when (StoredMessage.IsUnreadable(exception))
        {
            return null;
        }
    }

    private static Finding Report(string model, Finding rejection, StepPlacement place, Deviation deviation) =>
        new($"{model}-incompatible", $"{deviation.Summary} {place.Step} (#{place.Step!.Call.Index}) shows it.")
        {
            Key = rejection.Key,
            Node = place.Step.Call.Node,
            Operations = [place.Step.Call.Index],
            Subject = deviation.Variant,
            Variant = deviation.Variant,
            Wrong = Locate(place.Step, position: null),
        };

    private Finding Report(Finding rejection, StepPlacement place, WrongStep fault)
    {
        var entry = place.Commit is { } commit ? Log.Replay.Describe(commit.Entries[0]) : "no log entry";
        var request = place.Step is { } step
            ? $"{step} (#{step.Call.Index}, {entry})"
            : $"{PrintableText.Of(rejection.Key!)} ({entry})";

        // Users' lists know this step by the signature that it had in earlier releases.
        var former = fault.Name == $"SETEX on a sorted set: {StepEffects.OldRows}" ? "SETEX leaves a sorted set" : null;
        return rejection with
        {
            Kind = former is not null ? RedisHistory.Incompatible : rejection.IsDoubt
                ? HistoryKinds.NotLinearizable : rejection.Kind,
            IsDoubt = false,
            Message = $"{request}: {fault.Effect}. {fault.Describe()}".TrimEnd(),
            Operations = place.Step is null ? rejection.Operations : [place.Step.Call.Index],
            Node = place.Step?.Call.Node,
            Subject = fault.Name,
            Variant = former ?? (rejection.Variant is null ? null : fault.Name),
            Step = fault.ListedAs,
            Diagnosis = fault.Name,
            Wrong = Locate(place.Step, fault.Position),
        };
    }

    private static WrongRequest? Locate(ClientStep? step, int? position) =>
        step is not null && (position ?? step.Position) is { } at ? new(step.Call.Index, at) : null;
}
