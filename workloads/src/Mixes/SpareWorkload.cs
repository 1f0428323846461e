using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// A fallback workload of unchecked GETs and SETs, used for liveness probes and for load when no other workload can
/// run.
/// </summary>
internal sealed class SpareWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new("spare", 'p', "Unchecked reads and writes.", tools => new SpareWorkload(tools));

    private const int Keys = 100;

    public static Invocation FirstRead { get; } = Read(0);

    public override ImmutableArray<IChecker> Checkers => [];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => [OnlyReads(invocation) ? "GET" : "SET"];

    public override Invocation Next(OperationSlot slot) => tools.Random.NextBoolean() ? Probe(slot) : Read(tools.Random.Next(Keys));

    public override Invocation Probe(OperationSlot slot)
    {
        var key = tools.Random.Next(Keys);
        return new Invocation(FunctionName.Write, tools.Keys.Name(key), OperationValue.Of(tools.Value(slot, key)));
    }

    public override ImmutableArray<Invocation> ReadEverything() => [];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken) =>
        OnlyReads(invocation)
            ? session.SendAsync(invocation, RedisAccess.Read, RespCommand.Of("GET", invocation.Key!), Replies.Text, cancellationToken)
            : session.SendAsync(
                invocation,
                RedisAccess.Write,
                RespCommand.Of("SET", invocation.Key!, invocation.Value.Text!),
                reply => reply.IsOk ? invocation.Value : null,
                cancellationToken);

    private static Invocation Read(int key) => new(FunctionName.Read, new KeySpace(Kind.Letter).Name(key), OperationValue.Nil);
}
