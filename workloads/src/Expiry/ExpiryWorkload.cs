using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Expiry;

/// <summary>Writes keys with TTLs of a few seconds, and reads them before and after they expire.</summary>
internal sealed class ExpiryWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new("expiry", 'e', "Keys with a TTL (SET PX), read before and after they expire (GET).", tools => new ExpiryWorkload(tools));

    /// <summary>The number of most recent keys that are read as probably unexpired.</summary>
    private const int NewKeys = 10;
    private const int OldKeys = 300;

    private static readonly TimeSpan MinTtl = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxTtl = TimeSpan.FromSeconds(6);

    private int _keys = 1;

    public override ImmutableArray<IChecker> Checkers { get; } = [new ModelChecker(Kind.Name, "expiry")];

    public override ImmutableArray<Witness> Witnesses { get; } = [Witness.Succeeded("SET"), Witness.Succeeded("GET")];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => [OnlyReads(invocation) ? "GET" : "SET"];

    public override Invocation Next(OperationSlot slot) => tools.Random.Next(4) == 0 ? Probe(slot) : Read(Recent(tools.Random.NextBoolean() ? NewKeys : OldKeys));

    public override Invocation Probe(OperationSlot slot)
    {
        var key = tools.Random.Next(4) == 0 ? Recent(NewKeys) : _keys++;
        var life = (long)tools.Random.Between(MinTtl, MaxTtl).TotalMilliseconds;
        return new Invocation(FunctionName.Write, tools.Keys.Name(key), OperationValue.Of(OperationValue.Of(tools.Value(slot, key)), OperationValue.Of(life)));
    }

    public override ImmutableArray<Invocation> ReadEverything() => [.. Enumerable.Range(Math.Max(0, _keys - OldKeys), Math.Min(_keys, OldKeys)).Select(Read)];

    public override IEnumerable<(string? Key, OperationValue Value)> Written(string? key, string function, OperationValue value) => function == FunctionName.Write ? [(key, value[0])] : [];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken) => invocation.Function switch
    {
        FunctionName.Read => session.SendAsync(invocation, RedisAccess.Read, RespCommand.Of("GET", invocation.Key!), Replies.Text, cancellationToken),
        FunctionName.Write => session.SendAsync(
            invocation,
            RedisAccess.Write,
            RespCommand.Of("SET", invocation.Key!, invocation.Value[0].Text!, "PX", invocation.Value[1].ToString()),
            reply => reply.IsOk ? invocation.Value : null,
            cancellationToken),
        _ => throw Unknown(invocation),
    };

    private int Recent(int keys) => _keys - 1 - tools.Random.Next(Math.Min(keys, _keys));

    private Invocation Read(int key) => new(FunctionName.Read, tools.Keys.Name(key), OperationValue.Nil);
}
