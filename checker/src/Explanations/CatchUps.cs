using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Finds when nodes had caught up after a fault. That takes no fixed time, because TCP and gRPC back off while packets
/// are dropped.
/// </summary>
internal sealed class CatchUps(List<Attempt> attempts)
{
    /// <summary>The timeout of the <c>live</c> checker, in nanoseconds.</summary>
    private const long Limit = 20_000_000_000;

    private readonly ILookup<(string? Key, OperationValue Value), long> _writes = attempts
        .Select(one => one.Invocation).Where(sent => sent is { Function: FunctionName.Write, Value.IsNil: false })
        .ToLookup(sent => (sent.Key, sent.Value), sent => sent.Time);

    public static CatchUps Of(RunEvidence evidence) => evidence.GetOrCreate(() => new CatchUps(evidence.Attempts));

    /// <summary>
    /// Returns each node's first reply that reflects a write invoked after the given time. Nodes with none within the
    /// timeout are omitted as stuck.
    /// </summary>
    public IEnumerable<Operation> Find(long after, ImmutableArray<string> commands) => attempts
        .TakeWhile(one => one.Completion.Time <= after + Limit)
        .Where(one => one.Invocation.Time >= after && one is { IsOk: true, Completion.Node: not null })
        .Where(one => one.Sends(commands) && (one.HasStored || FindFirstWrite(one) >= after))
        .Select(one => one.Completion)
        .DistinctBy(reply => reply.Node, StringComparer.Ordinal);

    private long? FindFirstWrite(Attempt read) =>
        _writes[(read.Invocation.Key, read.Completion.Value)].Min(time => (long?)time);
}
