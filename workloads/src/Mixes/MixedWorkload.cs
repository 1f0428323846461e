using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// One kind of things that clients do, to keys of its own, and who judges it. What it does is asked one call at a time; its operations are carried out by many
/// processes at once, over Redis (<see cref="RedisWorkload"/>) or by clients of its own (<see cref="SeparateWorkload"/>).
/// </summary>
public abstract class MixedWorkload
{
    /// <summary>The checkers that judge its operations. They see no others, and are named after the workload.</summary>
    public abstract ImmutableArray<IChecker> Checkers { get; }

    /// <summary>What a history must hold for the workload to count as tested: at least one for each kind of operation.</summary>
    public virtual ImmutableArray<Witness> Witnesses => [];

    /// <summary>The commands without which it cannot run.</summary>
    public virtual ImmutableArray<string> RequiredCommands =>
        [.. Witnesses.Where(witness => !witness.IsOptional).SelectMany(witness => witness.Commands).Distinct()];

    /// <summary>Every command or API call that an operation sends, the main one first.</summary>
    public virtual ImmutableArray<string> CommandsOf(Invocation invocation) => [invocation.Function];

    /// <summary>Told before the first operation that an optional command is avoided or unsupported.</summary>
    public virtual void Omit(string command)
    {
    }

    /// <summary>Told that an operation is sent. Not everything that <see cref="Next"/> returns is.</summary>
    public virtual void Invoked(Invocation invocation, OperationSlot slot)
    {
    }

    /// <summary>The next operation while the cluster is under load.</summary>
    public abstract Invocation Next(OperationSlot slot);

    /// <summary>A write that shows whether the cluster serves again.</summary>
    public abstract Invocation Probe(OperationSlot slot);

    /// <summary>Told how an operation went, so that the generator can react.</summary>
    public virtual void Completed(Invocation invocation, Completion completion)
    {
    }

    /// <summary>Operations that show, together, what is left under each key that was ever used.</summary>
    public abstract ImmutableArray<Invocation> ReadEverything();

    /// <summary>Whether an operation is a read that a leader can answer from its own store. What stands between MULTI and EXEC goes through the log.</summary>
    public virtual bool IsPlainRead(Invocation invocation) => OnlyReads(invocation);

    /// <summary>What an invocation writes, by key: the canaries among these texts are searched for on disks.</summary>
    public virtual IEnumerable<(string? Key, OperationValue Value)> Written(string? key, string function, OperationValue value) => function == FunctionName.Txn
        ? Enumerable.Range(0, Math.Max(0, value.Count)).Select(step => value[step]).Where(step => step.Count > 2 && !ReadingCalls.IsRead(step)).Select(step => (step[1].Text, step[2]))
        : [(key, value)];

    /// <summary>The different requests that it releases against each other; null for none.</summary>
    internal virtual CollisionTable? Collisions => null;

    /// <summary>How often such an operation gets a <see cref="Invocation.Rival"/>.</summary>
    internal virtual double RaceShare(Invocation invocation) => 0;

    /// <summary>Followers of the real node do not forward scripts.</summary>
    internal static RequestKind KindOf(ImmutableArray<string> commands, bool writes) =>
        new(commands) { Writes = writes, NeedsLeader = commands[0] is "EVAL" or "EVALSHA" };

    internal RequestKind KindOf(Invocation invocation) =>
        KindOf(CommandsOf(invocation), !OnlyReads(invocation)) with
        {
            CarriesCanary = CarriesCanary(invocation),
            IsLarge = IsLarge(invocation),
            ImpliedKeys = ListImpliedKeys(invocation),
        };

    /// <inheritdoc cref="RequestKind.ImpliedKeys"/>
    private protected virtual ImmutableArray<string> ListImpliedKeys(Invocation invocation) => [];

    /// <inheritdoc cref="RequestKind.IsLarge"/>
    private protected virtual bool IsLarge(Invocation invocation) => false;

    /// <summary>The reply to any other write depends on the key's state, which a repeat changes.</summary>
    private bool CarriesCanary(Invocation invocation) =>
        invocation.Function is FunctionName.Write or FunctionName.Put or FunctionName.Send
        && Written(invocation.Key, invocation.Function, invocation.Value)
            .Any(written => written.Value.Text?.StartsWith(CanaryCodec.Prefix, StringComparison.Ordinal) == true);

    /// <summary>For operations that the workload does not have.</summary>
    protected static ArgumentException Unknown(Invocation invocation) => new($"the workload has no operation {invocation.Function}", nameof(invocation));

    /// <summary>Whether an operation changed nothing, whatever became of it.</summary>
    protected static bool OnlyReads(Invocation invocation) => ReadingCalls.OnlyReads(invocation.Function, invocation.Value);
}
