using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Registers;

namespace Elastickv.Jepsen.Workloads.ColdValues;

/// <summary>
/// Writes each register briefly and then only reads it, so that values under every data key must survive later
/// restarts, rewrites and retirements.
/// </summary>
internal sealed class ColdValuesWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new(
        "cold-values",
        'v',
        "Keys that are written once (SET) and read (GET) for the rest of the run, so that old data keys stay in use.",
        tools => new ColdValuesWorkload(tools))
    {
        IsUsual = false,
    };

    /// <summary>
    /// The number of keys beyond which new keys are created ever more rarely, to bound the final reads.
    /// </summary>
    private const int SoftKeyLimit = 100;

    private int _newest;

    public override ImmutableArray<IChecker> Checkers { get; } = [new LinearizabilityChecker(), new DurabilityChecker()];

    public override ImmutableArray<Witness> Witnesses { get; } = [Witness.Succeeded("SET"), Witness.Succeeded("GET")];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => [OnlyReads(invocation) ? "GET" : "SET"];

    public override Invocation Next(OperationSlot slot) =>
        tools.Random.NextBoolean() ? Probe(slot) : Read(tools.Random.Next(_newest + 1));

    public override Invocation Probe(OperationSlot slot) =>
        new(FunctionName.Write, tools.Keys.Name(_newest), OperationValue.Of(tools.Value(slot, _newest)));

    public override void Invoked(Invocation invocation, OperationSlot slot)
    {
        if (!OnlyReads(invocation) && tools.Random.Next(_newest + 1) < SoftKeyLimit)
            _newest++;
    }

    public override ImmutableArray<Invocation> ReadEverything() => [.. Enumerable.Range(0, _newest + 1).Select(Read)];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken) =>
        RegistersWorkload.SendAsync(session, invocation, "SET", cancellationToken);

    private Invocation Read(int key) => new(FunctionName.Read, tools.Keys.Name(key), OperationValue.Nil);
}
