using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Registers;

/// <summary>Concurrent GET and SET on a rotating set of registers, writing unique canary values.</summary>
internal sealed class RegistersWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new("registers", 'r', "Registers that all clients read (GET) and write (SET), a few keys at a time.", tools => new RegistersWorkload(tools))
    {
        Weight = 3,
    };

    private readonly HotKeys _keys =
        tools.KeepsKeys ? new(tools.Random.Fork()) { MaxUses = int.MaxValue } : new(tools.Random.Fork());

    public override ImmutableArray<IChecker> Checkers { get; } = [new LinearizabilityChecker(), new DurabilityChecker()];

    public override ImmutableArray<Witness> Witnesses { get; } = [Witness.Succeeded("SET"), Witness.Succeeded("GET")];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => [OnlyReads(invocation) ? "GET" : "SET"];

    public override Invocation Next(OperationSlot slot) => tools.Random.NextBoolean() ? Write(slot, _keys.Next()) : Read(_keys.NextToRead());

    public override Invocation Probe(OperationSlot slot) => Write(slot, _keys.Next());

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type == OperationType.Info && invocation.Function == FunctionName.Write)
            _keys.AddUnknown(KeySpace.Number(invocation.Key!));
    }

    public override ImmutableArray<Invocation> ReadEverything() => [.. Enumerable.Range(0, _keys.Count).Select(Read)];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken) =>
        SendAsync(session, invocation, cancellationToken);

    internal static Task<Completion> SendAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken) => invocation.Function switch
    {
        FunctionName.Read => session.SendAsync(invocation, RedisAccess.Read, RespCommand.Of("GET", invocation.Key!), Replies.Text, cancellationToken),
        FunctionName.Write => session.SendAsync(
            invocation, RedisAccess.Write, RespCommand.Of("SET", invocation.Key!, invocation.Value.Text!), reply => reply.IsOk ? invocation.Value : null, cancellationToken),
        _ => throw Unknown(invocation),
    };

    private Invocation Read(int key) => new(FunctionName.Read, tools.Keys.Name(key), OperationValue.Nil);

    private Invocation Write(OperationSlot slot, int key) =>
        new(FunctionName.Write, tools.Keys.Name(key), OperationValue.Of(tools.ShortValue(slot) ?? tools.Value(slot, key)));
}
