using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Scans;

/// <summary>
/// A workload that creates keys while other clients SCAN the keyspace. A scan may miss keys that are created
/// concurrently (spec §13.2), but no acknowledged key may stay missing.
/// </summary>
internal sealed class ScansWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new(
        "scans",
        'k',
        "Keys that are created (SET) while other clients iterate over the keyspace (SCAN).",
        tools => new ScansWorkload(tools))
    {
        NeedsPlainKeys = true,
    };

    /// <summary>
    /// The number of history events per new key. This spreads new keys over the run and keeps scan results small.
    /// </summary>
    private const int EventsPerNewKey = 25;
    private const int MaxKeys = 500;

    /// <summary>
    /// One in this many keys is overwritten repeatedly to grow the log. The others are written once, so that their loss
    /// stays visible.
    /// </summary>
    private const int OverwriteStride = 4;

    /// <summary>The number of SCAN calls after which an iteration is abandoned.</summary>
    private const int MaxScanCalls = 1_000;

    private readonly string _all = $"{Kind.Letter}";
    private readonly List<long> _keys = [];

    public override ImmutableArray<IChecker> Checkers { get; } = [new ModelChecker(Kind.Name, "set-full", "eventual")];

    public override ImmutableArray<Witness> Witnesses { get; } = [Witness.Succeeded("SET"), Witness.Succeeded("SCAN")];

    public override ImmutableArray<RespCommand> Needs => [RespCommand.Of("SCAN")];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => [OnlyReads(invocation) ? "SCAN" : "SET"];

    public override Invocation Next(OperationSlot slot) => tools.Random.NextBoolean() ? Read() : Probe(slot);

    /// <summary>
    /// Generates a write of a new or existing key. A key's number encodes the rollout phase of its creation.
    /// </summary>
    public override Invocation Probe(OperationSlot slot)
    {
        if (_keys.Count > Math.Min(MaxKeys, slot.Index / EventsPerNewKey))
            return Add(_keys[tools.Random.Next((_keys.Count + OverwriteStride - 1) / OverwriteStride) * OverwriteStride]);
        _keys.Add((_keys.Count * RolloutPhase.InOrder.Length) + slot.Phase);
        return Add(_keys[^1]);
    }

    public override ImmutableArray<Invocation> ReadEverything() => [Read()];

    public override IEnumerable<(string? Key, OperationValue Value)> Written(string? key, string function, OperationValue value) =>
        function == FunctionName.Add ? [(NameOf(value), OperationValue.Of(CanaryOf(value)))] : [];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken) => invocation.Function switch
    {
        FunctionName.Read => WalkAsync(session, invocation, cancellationToken),
        FunctionName.Add => session.SendAsync(
            invocation,
            RedisAccess.Write,
            RespCommand.Of("SET", NameOf(invocation.Value), CanaryOf(invocation.Value)),
            reply => reply.IsOk ? invocation.Value : null,
            cancellationToken),
        _ => throw Unknown(invocation),
    };

    private async Task<Completion> WalkAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken)
    {
        var found = new SortedSet<long>();
        var cursor = "0";
        for (var step = 0; step < MaxScanCalls; step++)
        {
            var page = await session.SendAsync(invocation, RedisAccess.Read, Scan(cursor), Page, cancellationToken);
            if (page.Type != OperationType.Ok)
                return page;
            for (var i = 0; i < page.Value[1].Count; i++)
                found.Add(KeySpace.Number(page.Value[1][i].Text!));
            cursor = page.Value[0].Text!;
            if (cursor == "0")
                return page with { Value = OperationValue.Of([.. found.Select(key => OperationValue.Of(key))]) };
        }

        return Completion.Unknown(Failure.GivenUp, invocation.Value, $"SCAN did not finish in {MaxScanCalls} calls");
    }

    /// <summary>Parses a SCAN reply into the next cursor and the keys. Returns null if it is malformed.</summary>
    private static OperationValue? Page(RespReply reply)
    {
        if (reply is not { Kind: RespKind.Array, Items: [{ Kind: RespKind.Bulk, Text: { } cursor }, var keys] } || Replies.Texts(keys) is not { } names)
            return null;
        return OperationValue.Of(OperationValue.Of(cursor), names);
    }

    private static RespCommand Scan(string cursor) => RespCommand.Of("SCAN", cursor, "MATCH", $"{Kind.Letter}*", "COUNT", "1000");

    private string NameOf(OperationValue key) => tools.Keys.Name((int)key.Integer!.Value);

    /// <summary>Computes a key's canary from its number, which is all that the history records.</summary>
    private string CanaryOf(OperationValue key)
    {
        var number = (int)key.Integer!.Value;
        return tools.Value(new OperationSlot(number, Process: 0, number % RolloutPhase.InOrder.Length), number);
    }

    private Invocation Add(long key) => new(FunctionName.Add, _all, OperationValue.Of(key));

    private Invocation Read() => new(FunctionName.Read, _all, OperationValue.Nil);
}
