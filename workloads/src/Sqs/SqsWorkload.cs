using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;

namespace Elastickv.Jepsen.Workloads.Sqs;

/// <summary>
/// A workload on SQS FIFO queues with several message groups. Any client may delete a received message, and a few are
/// left to be redelivered. Every queue is drained at the end.
/// </summary>
internal sealed class SqsWorkload(WorkloadTools tools) : SeparateWorkload, IDisposable
{
    public static readonly WorkloadKind Kind = new("sqs", 'm', "SQS: FIFO queues whose messages are sent, received and deleted, drained at the end.", tools => new SqsWorkload(tools))
    {
        Stores = CanaryType.Message,
        IsUsual = false,
        NeedsPlainKeys = true,
        Protocol = "sqs",
        NeedsRightClocks = true,
    };

    internal static readonly WorkloadKind PartitionedKind = new(
        "sqs-partitioned",
        'f',
        "Like sqs, on queues with four partitions and six message groups.",
        tools => new SqsWorkload(tools, "sqs-partitioned"))
    {
        Stores = CanaryType.Message,
        IsUsual = false,
        NeedsPlainKeys = true,
        Protocol = "sqs",
        NeedsRightClocks = true,
    };

    /// <summary>
    /// The number of partitioned queues created during setup, because elastickv can create them only while all nodes
    /// are up.
    /// </summary>
    private const int PreparedQueues = 10;
    private const int UsesOfQueue = 200;

    /// <summary>One in this many received messages is not deleted.</summary>
    private const int ReceivesPerSkippedDelete = 20;

    private readonly HotKeys _queues = new(tools.Random.Fork()) { MaxUses = UsesOfQueue };
    private readonly SharedQueues _shared = new();
    private readonly List<Invocation> _deletions = [];
    private readonly bool _isPartitioned;

    private SqsWorkload(WorkloadTools tools, string name)
        : this(tools)
    {
        _isPartitioned = true;
        Checkers = [new ModelChecker(name, "message-queue"), new ModelChecker("partitioned-visibility", "visibility")];
    }

    public override ImmutableArray<IChecker> Checkers { get; } = [new ModelChecker(Kind.Name, "message-queue"), new ModelChecker("visibility", "visibility")];

    public override ImmutableArray<Witness> Witnesses { get; } =
    [
        Witness.Succeeded("SendMessage"),
        Witness.Succeeded("ReceiveMessage") with
        {
            Absence = "no message was received",
            Applies = invocation => invocation.Function == FunctionName.Receive,
            Holds = completion => !completion.Value.IsNil,
        },
        Witness.Succeeded("DeleteMessage") with { Applies = invocation => invocation.Function == FunctionName.Delete },
        Witness.Succeeded("GetQueueAttributes") with { Absence = "no queue was drained", IsFinal = true },
    ];

    public override ImmutableArray<string> RequiredCommands => base.RequiredCommands.Add("CreateQueue");

    private int Groups => _isPartitioned ? 6 : 3;

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => invocation.Function switch
    {
        FunctionName.Send => ["SendMessage"],
        FunctionName.Receive => ["ReceiveMessage"],
        FunctionName.Delete => ["DeleteMessage"],
        _ => ["GetQueueAttributes", "ReceiveMessage", "DeleteMessage"],
    };

    public override Invocation Next(OperationSlot slot)
    {
        if (_deletions.Count > 0 && tools.Random.NextBoolean())
            return tools.Random.Pick(_deletions);
        return tools.Random.Next(5) < 2 ? Probe(slot) : Of(FunctionName.Receive, _queues.Next());
    }

    public override Invocation Probe(OperationSlot slot)
    {
        var queue = _queues.Next();
        return Of(FunctionName.Send, queue) with { Value = OperationValue.Of(OperationValue.Of($"g{tools.Random.Next(Groups)}"), OperationValue.Of(tools.Value(slot, queue))) };
    }

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type == OperationType.Info && invocation.Function is FunctionName.Send or FunctionName.Delete)
            _queues.AddUnknown(KeySpace.Number(invocation.Key!));
        if (invocation.Function == FunctionName.Delete)
            _deletions.Remove(invocation);
        if (invocation.Function == FunctionName.Receive && completion is { Type: OperationType.Ok, Value.IsNil: false } && tools.Random.Next(ReceivesPerSkippedDelete) > 0)
            _deletions.Add(invocation with { Function = FunctionName.Delete, Value = completion.Value });
    }

    public void Dispose() => _shared.Dispose();

    public override ImmutableArray<Invocation> ReadEverything() => [.. Enumerable.Range(0, _queues.Count).Select(queue => Of(FunctionName.Drain, queue))];

    public override IEnumerable<(string? Key, OperationValue Value)> Written(string? key, string function, OperationValue value) => function == FunctionName.Send ? [(key, value[1])] : [];

    public override async Task<string?> PrepareAsync(INode node, CancellationToken cancellationToken)
    {
        await using var queues = Connect(node, PrepareLimit);
        foreach (var name in Enumerable.Range(0, _isPartitioned ? PreparedQueues : 1).Select(tools.Keys.Name))
        {
            if ((await queues.CreateAsync(name, cancellationToken)).Error is { } error)
                return error;
        }

        return null;
    }

    public override IClient Open(INode node, TimeSpan limit) => Over(Connect(node, limit));

    /// <summary>Creates a client that takes ownership of <c>queues</c>.</summary>
    public IClient Over(IMessageQueues queues) => new MessageClient(queues, _shared);

    private MessageQueues Connect(INode node, TimeSpan limit) =>
        new(node.Sqs, limit, _shared.Addresses) { IsPartitioned = _isPartitioned };

    private Invocation Of(string function, int queue) => new(function, tools.Keys.Name(queue), OperationValue.Nil);
}
