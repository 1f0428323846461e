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

    /// <summary>Ten years, so that no register expires, whatever a fault does to the clocks.</summary>
    private const string LifeSeconds = "315360000";

    private readonly HotKeys _keys =
        tools.KeepsKeys ? new(tools.Random.Fork()) { MaxUses = int.MaxValue } : new(tools.Random.Fork());

    public override ImmutableArray<IChecker> Checkers { get; } = [new LinearizabilityChecker(), new DurabilityChecker()];

    public override ImmutableArray<Witness> Witnesses { get; } =
        [Witness.Succeeded(ChooseWrite(tools)), Witness.Succeeded("GET")];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) =>
        [OnlyReads(invocation) ? "GET" : ChooseWrite(tools)];

    public override Invocation Next(OperationSlot slot) => tools.Random.NextBoolean() ? Write(slot, _keys.Next()) : Read(_keys.NextToRead());

    public override Invocation Probe(OperationSlot slot) => Write(slot, _keys.Next());

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type == OperationType.Info && invocation.Function == FunctionName.Write)
            _keys.AddUnknown(KeySpace.Number(invocation.Key!));
    }

    public override ImmutableArray<Invocation> ReadEverything() => [.. Enumerable.Range(0, _keys.Count).Select(Read)];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken) =>
        SendAsync(session, invocation, ChooseWrite(tools), cancellationToken);

    /// <param name="write">The command that writes: SET or SETEX.</param>
    internal static Task<Completion> SendAsync(
        RedisSession session, Invocation invocation, string write, CancellationToken cancellationToken)
    {
        var (key, value) = (invocation.Key!, invocation.Value);
        return invocation.Function switch
        {
            FunctionName.Read => session.SendAsync(
                invocation, RedisAccess.Read, RespCommand.Of("GET", key), Replies.Text, cancellationToken),
            FunctionName.Write => session.SendAsync(
                invocation,
                RedisAccess.Write,
                RespCommand.Of(write == "SET" ? [write, key, value.Text!] : [write, key, LifeSeconds, value.Text!]),
                reply => reply.IsOk ? value : null,
                cancellationToken),
            _ => throw Unknown(invocation),
        };
    }

    /// <summary>Chooses the command that writes. In elastickv, SET also reads the default group.</summary>
    private static string ChooseWrite(WorkloadTools tools) => tools.AvoidsRequestsAcrossGroups ? "SETEX" : "SET";

    private Invocation Read(int key) => new(FunctionName.Read, tools.Keys.Name(key), OperationValue.Nil);

    private Invocation Write(OperationSlot slot, int key) =>
        new(FunctionName.Write, tools.Keys.Name(key), OperationValue.Of(tools.ShortValue(slot) ?? tools.Value(slot, key)));
}
