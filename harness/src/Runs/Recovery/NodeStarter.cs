using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Starts nodes, records every start, and ends the run if the majority is lost or a node rejects its flags.
/// </summary>
/// <param name="endRun">Called once the majority is lost, or a node has rejected the suite's flags.</param>
internal sealed class NodeStarter(
    IReadOnlyList<SupervisedNode> nodes, RepairEvidence evidence, Timeline timeline, Action? endRun)
{
    /// <summary>
    /// The time after which a start counts as hung. A container on a very busy machine can take 30 s.
    /// </summary>
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(60);

    private volatile FlagRejection? _rejection;

    public PointRecovery Points { get; } = new(timeline);

    /// <summary>The flag error from a start that should have succeeded; null if there was none.</summary>
    public FlagRejection? Rejection => _rejection;

    public bool IsMajorityLost => nodes.Count(node => node.Status.Health == Health.Lost) > nodes.Count / 2;

    /// <summary>Starts a node, records the outcome, and returns whether it became ready.</summary>
    public async Task<bool> StartAsync(SupervisedNode node, string reason, CancellationToken cancellationToken)
    {
        using var wait = timeline.Waits.Begin($"{node.Node.Id} to start");
        node.RecordExit(timeline);
        if (reason == StartReason.Restart)
            await evidence.KeepExitAsync(node);
        var (start, followsKill) = await LaunchPastPointsAsync(node, cancellationToken);
        // A node that refuses to start exits with 1. Anything higher is a crash.
        node.NeedsCapture = reason == StartReason.Restart && start is { Ready: false, Exit.ExitCode: > 1 };
        if (FlagRejection.Find(node.Node.Id, start.Exit) is { } rejection)
        {
            _rejection = rejection;
            endRun?.Invoke();
            return false;
        }

        Record(node.Node, reason, start);
        if (start.Ready)
            node.Apply(status => status.Start());
        else if (start.Exit is not null)
            ApplyFailure(node, status => status.Refuse());
        if (start.Ready && followsKill)
            await Points.CaptureAsync(node.Node, cancellationToken);
        return start.Ready;
    }

    /// <summary>Attempts a start that the node must refuse, and leaves the node stopped.</summary>
    public async Task TryStartAsync(INode node, string reason, StartChange change, CancellationToken cancellationToken)
    {
        using var wait = timeline.Waits.Begin($"{node.Id} to refuse to start");
        var sidecar = await node.ReadSidecarAsync(cancellationToken);
        var start = await node.TryStartAsync(change, StartLimit, cancellationToken);
        Record(node, reason, start);
        if (!start.Ready)
            await CompareSidecarAsync(node, sidecar, cancellationToken);
    }

    /// <summary>Records an event if a refused start changed the sidecar, which spec §10.3 forbids.</summary>
    public async Task CompareSidecarAsync(INode node, byte[]? before, CancellationToken cancellationToken)
    {
        var after = await node.ReadSidecarAsync(cancellationToken);
        if (before is null != after is null || !before.AsSpan().SequenceEqual(after))
            timeline.Record(RunEventKind.Note, RunNote.ChangedByRefusal, [node.Id]);
    }

    public void GiveUp(SupervisedNode node) => ApplyFailure(node, status => status.GiveUp());

    public void Record(INode node, string reason, NodeStart start)
    {
        var started = start switch
        {
            { Ready: true } => new NodeStarted(StartResult.Ready),
            { Exit: { } exit } => new NodeStarted(StartResult.Refused)
            {
                ExitCode = exit.ExitCode,
                Message = exit.LastLine,
                Output = exit.Output,
            },
            _ => new NodeStarted(StartResult.Silent),
        };
        timeline.RecordData(RunEventKind.NodeStart, reason, [node.Id], started);
    }

    private void ApplyFailure(SupervisedNode node, Func<NodeStatus, NodeStatus> transition)
    {
        node.Apply(transition);
        if (node.Status.Health == Health.Lost && IsMajorityLost)
            endRun?.Invoke();
    }

    /// <summary>
    /// Starts a node, retrying if it kills itself at an injected crash point, which happens at most twice per
    /// injection.
    /// </summary>
    private async Task<(NodeStart Start, bool FollowsKill)> LaunchPastPointsAsync(
        SupervisedNode node, CancellationToken cancellationToken)
    {
        while (true)
        {
            var kill = await Points.BeforeStartAsync(node.Node, cancellationToken);
            var start = await LaunchAsync(node, cancellationToken);
            if (start.Exit is { } exit)
                node.MarkRecorded(exit);
            if (PointRecovery.IsKill(node.Node, start.Exit) && node.Node.Points!.Kill is not null)
            {
                Record(node.Node, StartReason.KillSwitch, start);
                continue;
            }

            if (kill is not null)
                await Points.AfterStartAsync(node.Node, kill, cancellationToken);
            return (start, kill is not null);
        }
    }

    private static async Task<NodeStart> LaunchAsync(SupervisedNode node, CancellationToken cancellationToken)
    {
        node.IsStarting = true;
        try
        {
            return await node.Node.StartAsync(StartLimit, cancellationToken);
        }
        finally
        {
            node.IsStarting = false;
        }
    }
}
