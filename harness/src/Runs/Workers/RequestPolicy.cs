using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>Decides which requests clients may send, and to which node. Shared by all clients of a run.</summary>
internal sealed class RequestPolicy
{
    private static readonly TimeSpan LeaderPollInterval = TimeSpan.FromMilliseconds(250);

    private readonly CrashSuspects _suspects;
    private readonly ConcurrentQueue<(string Kind, string Node)> _unrecordedDrops = new();
    private readonly Timeline _timeline;

    public RequestPolicy(ImmutableArray<Avoidance> avoid, IClusterControl control, Timeline timeline, TimeProvider time)
    {
        AvoidedCommands = avoid.SelectMany(avoided => avoided.Commands)
            .ToImmutableHashSet(StringComparer.OrdinalIgnoreCase);
        Leader = new LeaderView(control, LeaderPollInterval, time);
        Time = time;
        _suspects = new CrashSuspects(time);
        _timeline = timeline;
        timeline.Recorded += NoteCrash;
    }

    public ImmutableHashSet<string> AvoidedCommands { get; }

    public LeaderView Leader { get; }

    public TimeProvider Time { get; }

    /// <summary>
    /// The adaptive rate and timeout control. Replaced after the node is probed, before clients start.
    /// </summary>
    public Backpressure Backpressure { get; set; } = new(NodeProfile.Assumed);

    /// <summary>
    /// Checks that none of a request's commands is excluded by a known issue or known to crash nodes.
    /// </summary>
    public bool Allows(RequestKind kind) =>
        !kind.Commands.Any(command => AvoidedCommands.Contains(command) || _suspects.IsConvicted(command));

    /// <summary>Checks whether a request may be sent to this node now.</summary>
    public bool Admits(RequestKind kind, INode node) =>
        Allows(kind) && _suspects.MayBegin(kind.Name) && (!kind.NeedsLeader || Leader.Leads(node));

    public SentRequest Begin(RequestKind kind, INode node) => _suspects.Begin(kind.Name, node.Id);

    public void End(SentRequest request, RequestKind kind, Completion completion)
    {
        _suspects.End(request, completion);
        if (completion.Type == OperationType.Ok && kind.Writes)
            Backpressure.AddAcknowledgedWrite(completion.Latency);
        if (completion.Type == OperationType.Info && kind.NeedsLeader)
            Leader.Invalidate();
        RecordDrops();
    }

    /// <summary>
    /// Records which request types were newly disabled for crashing nodes. The timeline handler that disables them must
    /// not record events itself.
    /// </summary>
    public void RecordDrops()
    {
        while (_unrecordedDrops.TryDequeue(out var drop))
            _timeline.RecordData(RunEventKind.Note, RequestDropped.Note, [drop.Node], new RequestDropped(drop.Kind));
    }

    private void NoteCrash(RunEvent happened)
    {
        // A Go panic exits with 2, and log.Fatal with 1.
        var isHalt = happened.Data is NodeExited { ExitCode: 1 or null };
        if (happened is { Kind: RunEventKind.NodeExit, Name: ExitReason.Itself, Nodes: [var node] }
            && _suspects.AddCrash(node, isHalt) is { } kind)
        {
            _unrecordedDrops.Enqueue((kind, node));
        }
    }
}
