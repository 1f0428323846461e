using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Judging;

/// <summary>
/// Reports violations during a run from its timeline alone: a start that should have been refused, a node crash, or an
/// invalid admin call that was accepted.
/// </summary>
internal sealed class EarlyFindings
{
    private static readonly ImmutableArray<IChecker> Checkers = [new RefusalChecker(), new AdminChecker()];

    private static readonly ImmutableArray<string> RelevantEventKinds = [RunEventKind.NodeStart, RunEventKind.NodeExit, RunEventKind.ForbiddenCall];

    private readonly List<RunEvent> _timeline = [];
    private readonly HashSet<string> _reported = new(StringComparer.Ordinal);

    /// <summary>
    /// Adds an event and returns the messages of newly proven violations. Events that have not happened yet are not
    /// reported as missing.
    /// </summary>
    public ImmutableArray<string> Add(RunEvent happened)
    {
        _timeline.Add(happened);
        if (!RelevantEventKinds.Contains(happened.Kind) || _timeline.Exists(earlier => earlier.Data is StoreFull))
            return [];

        // If no node starts at all, the input is wrong, and nothing was found.
        if (happened.Name == StartReason.First
            && !_timeline.Exists(earlier => earlier.Data is NodeStarted { Result: StartResult.Ready }))
            return [];
        var run = new RunRecord { History = new History([]), Timeline = [.. _timeline], Nodes = [], Disks = [] };
        return
        [
            .. Checkers
                .SelectMany(checker => checker.Check(run, CancellationToken.None).Findings)
                .Where(finding => finding.Time is not null && !finding.IsDoubt)
                .Select(finding => finding.Message)
                .Where(_reported.Add)
        ];
    }
}
