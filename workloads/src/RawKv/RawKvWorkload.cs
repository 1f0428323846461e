using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;

namespace Elastickv.Jepsen.Workloads.RawKv;

/// <summary>
/// A register workload over the RawKV gRPC service, whose writes followers forward differently from Redis commands.
/// </summary>
internal sealed class RawKvWorkload(WorkloadTools tools) : SeparateWorkload
{
    public static readonly WorkloadKind Kind = new(
        "raw-kv",
        'w',
        "gRPC RawKV: registers that all clients read, write and delete.",
        tools => new RawKvWorkload(tools))
    {
        Stores = CanaryType.Conditional,
        IsUsual = false,
    };

    private const int WritesForOneDeletion = 4;

    private readonly HotKeys _keys = new(tools.Random.Fork());

    public override ImmutableArray<IChecker> Checkers { get; } = [new ModelChecker(Kind.Name, "register")];

    public override ImmutableArray<Witness> Witnesses { get; } =
        [Witness.Succeeded("RawPut"), Witness.Succeeded("RawGet"), Witness.Succeeded("RawDelete")];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) =>
        [OnlyReads(invocation) ? "RawGet" : invocation.Value.IsNil ? "RawDelete" : "RawPut"];

    public override Invocation Next(OperationSlot slot) =>
        tools.Random.NextBoolean() ? Read(_keys.Next())
        : tools.Random.Next(WritesForOneDeletion) == 0
            ? new(FunctionName.Write, tools.Keys.Name(_keys.Next()), OperationValue.Nil)
        : Probe(slot);

    public override Invocation Probe(OperationSlot slot)
    {
        var key = _keys.Next();
        return new(FunctionName.Write, tools.Keys.Name(key), OperationValue.Of(tools.Value(slot, key)));
    }

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type == OperationType.Info && !OnlyReads(invocation))
            _keys.AddUnknown(KeySpace.Number(invocation.Key!));
    }

    public override ImmutableArray<Invocation> ReadEverything() => [.. Enumerable.Range(0, _keys.Count).Select(Read)];

    public override Task<string?> PrepareAsync(INode node, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(null);

    public override IClient Open(INode node, TimeSpan limit) => new RawKvClient(node.Admin, limit);

    internal override async Task<string?> FindUnsupportedAsync(INode node, CancellationToken cancellationToken)
    {
        try
        {
            await new RawKvClient(node.Admin, PrepareLimit).GetAsync(tools.Keys.Name(0), cancellationToken);
            return null;
        }
        catch (GrpcException exception)
        {
            return exception.Status == GrpcStatus.Unimplemented
                ? "the node returns gRPC Unimplemented for RawGet"
                : null;
        }
    }

    private Invocation Read(int key) => new(FunctionName.Read, tools.Keys.Name(key), OperationValue.Nil);
}
