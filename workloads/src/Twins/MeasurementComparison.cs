using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Reports the candidate's measurements. One that is clearly worse than the base's is repeated until the
/// <see cref="Rule"/> decides.
/// </summary>
/// <param name="measureCandidate">Takes every kind of measurement, in order, on a new node.</param>
/// <param name="measureBase">The same for the base; null if there is none.</param>
internal sealed class MeasurementComparison(
    Func<Task<ImmutableArray<Measurement>>> measureCandidate,
    Func<Task<ImmutableArray<Measurement>>>? measureBase,
    IStoredOutcomes? stored)
{
    private static readonly TriedFinding Untried =
        new(Severity.Change, EvidenceThreshold.Call, default, default(Tally)) { IsRacy = true };

    /// <summary>The steps that come before the measurements.</summary>
    public static ImmutableArray<string> Rollout { get; } =
        [RolloutAction.Bootstrap, RolloutAction.EnableStorageEnvelope, RolloutAction.EnableRaftEnvelope];

    public async Task<TwinReport> RunAsync(TwinReport empty, ImmutableArray<ApprovalLine> approvals)
    {
        var seen = new Dictionary<MeasurementKind, (Measurement Old, Measurement Now)>();
        var tried = new Dictionary<MeasurementKind, TriedFinding>();
        ImmutableArray<Measurement> now;
        do
        {
            now = await measureCandidate();
            var old = measureBase is null || now.All(IsSettled) ? [] : await measureBase();
            foreach (var one in old.Where(one => one.Excess is not null))
                stored?.Add(one.Name, $"{one.Excess}");
            var worse = old.Zip(now).Where(pair => IsSuspect(pair.First, pair.Second)).ToList();
            worse.ForEach(pair => seen[pair.Second.Kind] = pair);
            foreach (var kind in seen.Keys)
            {
                var (found, shows) = (tried.GetValueOrDefault(kind, Untried), worse.Contains(seen[kind]));
                tried[kind] = found with { Candidate = found.Candidate.Add(shows), Base = found.Base?.Add(false) };
            }
        }
        while (tried.Values.Any(Rule.NeedsTrial));

        var suspects = seen.Values.Where(one => Rule.Decide(tried[one.Now.Kind]) != Ruling.Absent).ToList();
        var proven =
            suspects.FindAll(one => one.Now.Failure is null && Rule.Decide(tried[one.Now.Kind]) == Ruling.Worse);
        var passed = now.Where(one => one.Excess is not null && !suspects.Exists(pair => pair.Now.Kind == one.Kind));
        return empty with
        {
            Measurements = now,
            Differences = [.. proven.Select(one => Describe(one.Old, one.Now))],
            Doubts = [.. suspects.Except(proven).Select(one => one.Now.Failure is { } failure
                ? $"only on the base could the suite measure {one.Now.Subject}: {failure}"
                : $"{one.Now.Subject} measured worse than on the base in {tried[one.Now.Kind].Candidate} tries")],
            ExpiredExamples = [.. approvals.Where(line => passed.Any(one => line.Example == NameExample(one)))
                .Select(line => line.Key)],
        };
    }

    private static bool IsSuspect(Measurement old, Measurement now) =>
        now.IsWorseThan(old) || (now.Failure is not null && old.Excess is not null);

    private static string FormatRow(Measurement one) => $"{AdminRow.Measure} {one.Name}";

    private static string NameExample(Measurement one) => $"{RequestTable.Admin}: {FormatRow(one)}";

    private static TwinDifference Describe(Measurement old, Measurement now)
    {
        string[] rows = [$"{AdminRow.Start} 1 1", $"{AdminRow.Rollout} {string.Join(' ', Rollout)}", FormatRow(now)];
        var (cause, wrong) = now.Kind == MeasurementKind.RowSizes
            ? ("a row's size now depends on its secret", "a reader of the disk can confirm guesses without any key")
            : ("a rotation's calls to the key service now grow faster with the old keys", "writes wait for them");
        var line = ApprovalLine.Create(Direction.Changed, now.Name, [cause], NameExample(now), $"{old.Excess}");
        return new(
            $"{RequestTable.Admin}: {cause}", [.. rows], FormatRow(now), old.DescribeFigures(), now.DescribeFigures())
        {
            Direction = Direction.Changed,
            Severity = Severity.Change,
            Wrong = wrong,
            Subject = now.Name,
            Approval = $"{line}",
            Reproduction = $$$"""
                kek-service transit
                protocol admin
                {{{string.Join('\n', rows)}}} => {"excess":{"at-most":{{{old.Tolerated}}}}}

                """,
        };
    }

    /// <summary>Checks whether the base's figure can decide nothing, or is known to be the same.</summary>
    private bool IsSettled(Measurement now) => now.Excess == 0 || now.Unsupported is not null
        || (stored?.Has(now.Name) == true && stored.Matches(now.Name, $"{now.Excess}"));
}
