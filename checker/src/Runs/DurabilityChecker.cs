using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Checks that acknowledged writes survive: after <see cref="RunEventKind.FinalReads"/>, no read may return a value
/// older than the last write acknowledged before it. The verdict is unknown unless every key was read through every
/// node.
/// </summary>
internal sealed class DurabilityChecker : IChecker
{
    public string Name => "durable";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        if (FinalReadsBegin(run) is not { } from)
            return Unknown(new Finding(CoverageKinds.NoFinalReads,
                "The run did not reach its final reads, so durability was not checked."));
        CallTable table;
        try
        {
            table = CallTable.Pair(run.History);
        }
        catch (MalformedHistoryException e)
        {
            return Unknown(new Finding(HistoryKinds.MalformedHistory, e.Message));
        }

        return CheckKeys(KeyWrites.Gather(table, from), run.Nodes);
    }

    /// <summary>
    /// Returns the time at which the final reads last began, since they may be restarted; null if they never did.
    /// </summary>
    private static long? FinalReadsBegin(RunRecord run) => run.Timeline.LastOrDefault(e => e.Kind == RunEventKind.FinalReads)?.Time;

    private CheckResult CheckKeys(IReadOnlyCollection<KeyWrites> keys, ImmutableArray<string> nodes)
    {
        var violations = keys.SelectMany(key => key.FindViolations()).ToImmutableArray();
        var gaps = keys.Select(key => key.FindGap(nodes)).OfType<Finding>().ToImmutableArray();
        if (nodes.IsDefaultOrEmpty)
            gaps = gaps.Add(new Finding(CoverageKinds.NoNodes, "The run lists no nodes to read the keys from."));
        if (keys.Count == 0)
            gaps = gaps.Add(new Finding(CoverageKinds.NoKeys, "No key was written, so there was nothing to lose."));
        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("keys", keys.Count)
            .Add("acknowledged-writes", keys.Sum(key => (long)key.AcknowledgedCount))
            .Add("final-reads", keys.Sum(key => (long)key.FinalReads.Count));
        var verdict = !violations.IsEmpty ? Verdict.Invalid : gaps.IsEmpty ? Verdict.Valid : Verdict.Unknown;
        return new CheckResult(Name, verdict, [.. violations, .. gaps.Select(gap => gap with { IsDoubt = true })], looked);
    }

    private CheckResult Unknown(Finding finding) => new(Name, Verdict.Unknown, [finding], ImmutableSortedDictionary<string, long>.Empty);
}
