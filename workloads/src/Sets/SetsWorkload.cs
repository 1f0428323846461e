using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Sets;

/// <summary>
/// A workload that adds unique elements to Redis sets and removes some of them. Elements are numbers instead of
/// canaries, because set members are stored in keys (spec §2.2), which are never encrypted.
/// </summary>
internal sealed class SetsWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new("sets", 's', "Sets: adds and removals (SADD, SREM) and full reads (SMEMBERS).", tools => new SetsWorkload(tools));

    /// <summary>The maximum number of operations per set. Sets are read in full, so they must stay small.</summary>
    private const int UsesOfKey = 60;

    private readonly HotKeys _keys = new(tools.Random.Fork()) { MaxUses = UsesOfKey };
    private readonly Dictionary<int, List<long>> _added = [];
    private long _last;

    public override ImmutableArray<IChecker> Checkers { get; } = [new ModelChecker(Kind.Name, "set")];

    public override ImmutableArray<Witness> Witnesses =>
    [
        Witness.Succeeded("SADD"),
        Witness.Succeeded("SMEMBERS"),
        Witness.Optional("SREM") with { Generate = _ => Remove(_added.LastOrDefault(set => set.Value.Count > 0).Key) },
    ];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => invocation.Function switch
    {
        FunctionName.Read => ["SMEMBERS"],
        FunctionName.Add => ["SADD"],
        _ => ["SREM"],
    };

    public override Invocation Next(OperationSlot slot)
    {
        var key = _keys.Next();
        return tools.Random.Next(8) switch
        {
            < 4 => Read(key),
            < 7 => Add(key),
            _ => Remove(key),
        };
    }

    public override Invocation Probe(OperationSlot slot) => Add(_keys.Next());

    /// <summary>
    /// Tracks the elements that each set may contain. This happens on invocation, because many generated operations are
    /// never sent.
    /// </summary>
    public override void Invoked(Invocation invocation, OperationSlot slot)
    {
        var key = KeySpace.Number(invocation.Key!);
        if (!_added.TryGetValue(key, out var added))
            _added[key] = added = [];
        if (invocation.Function == FunctionName.Add)
            added.Add(invocation.Value.Integer!.Value);
        else if (invocation.Function == FunctionName.Remove)
            added.Remove(invocation.Value.Integer!.Value);
    }

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type == OperationType.Info && !OnlyReads(invocation))
            _keys.AddUnknown(KeySpace.Number(invocation.Key!));
    }

    public override ImmutableArray<Invocation> ReadEverything() => [.. Enumerable.Range(0, _keys.Count).Select(Read)];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken) => invocation.Function switch
    {
        FunctionName.Read => session.SendAsync(invocation, RedisAccess.Read, RespCommand.Of("SMEMBERS", invocation.Key!), Members, cancellationToken),
        FunctionName.Add => ChangeAsync(session, invocation, "SADD", cancellationToken),
        FunctionName.Remove => ChangeAsync(session, invocation, "SREM", cancellationToken),
        _ => throw Unknown(invocation),
    };

    private static Task<Completion> ChangeAsync(RedisSession session, Invocation invocation, string command, CancellationToken cancellationToken) => session.SendAsync(
        invocation,
        RedisAccess.Write,
        RespCommand.Of(command, invocation.Key!, invocation.Value.ToString()),
        reply => reply.Kind == RespKind.Integer ? invocation.Value : null,
        cancellationToken);

    private static OperationValue? Members(RespReply reply)
    {
        if (Replies.Texts(reply) is not { } texts)
            return null;
        var members = new OperationValue[texts.Count];
        for (var i = 0; i < members.Length; i++)
            members[i] = long.TryParse(texts[i].Text, NumberStyles.None, CultureInfo.InvariantCulture, out var member) ? OperationValue.Of(member) : texts[i];
        return OperationValue.Of(members);
    }

    private Invocation Read(int key) => new(FunctionName.Read, tools.Keys.Name(key), OperationValue.Nil);

    private Invocation Add(int key) => new(FunctionName.Add, tools.Keys.Name(key), OperationValue.Of(++_last));

    /// <summary>
    /// Generates the removal of an element whose add was invoked, or an add if there is no such element.
    /// </summary>
    private Invocation Remove(int key)
    {
        if (!_added.TryGetValue(key, out var added) || added.Count == 0)
            return Add(key);
        return new Invocation(FunctionName.Remove, tools.Keys.Name(key), OperationValue.Of(tools.Random.Pick(added)));
    }
}
