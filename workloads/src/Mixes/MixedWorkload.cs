using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// Base class for a workload in a <see cref="Mix"/>: an operation generator with its own keys and checkers. Generator
/// calls are serialized, while operations run concurrently. Derive from <see cref="RedisWorkload"/> or
/// <see cref="SeparateWorkload"/>.
/// </summary>
internal abstract class MixedWorkload
{
    /// <summary>The workload's checkers, which see only its own operations.</summary>
    public abstract ImmutableArray<IChecker> Checkers { get; }

    /// <summary>The successful operations that a history must contain for the workload to count as tested.</summary>
    public virtual ImmutableArray<Witness> Witnesses => [];

    /// <summary>The commands without which the workload cannot run.</summary>
    public virtual ImmutableArray<string> RequiredCommands =>
        [.. Witnesses.Where(witness => !witness.IsOptional).SelectMany(witness => witness.Commands).Distinct()];

    /// <summary>Every command or API call that an operation sends, the main one first.</summary>
    public virtual ImmutableArray<string> CommandsOf(Invocation invocation) => [invocation.Function];

    /// <summary>Called before the first operation for each optional command that is avoided or unsupported.</summary>
    public virtual void Omit(string command)
    {
    }

    /// <summary>Called when an operation is actually sent. Some results of <see cref="Next"/> are discarded.</summary>
    public virtual void Invoked(Invocation invocation, OperationSlot slot)
    {
    }

    /// <summary>Generates a random operation for the run's load phase.</summary>
    public abstract Invocation Next(OperationSlot slot);

    /// <summary>Generates a write for checking that the cluster is available again.</summary>
    public abstract Invocation Probe(OperationSlot slot);

    /// <summary>Called with each operation's outcome, so that the generator can adapt.</summary>
    public virtual void Completed(Invocation invocation, Completion completion)
    {
    }

    /// <summary>Returns the final reads, which check the workload's keys at the end of a run.</summary>
    public abstract ImmutableArray<Invocation> ReadEverything();

    /// <summary>
    /// Checks whether an operation is a read that a leader can answer locally. Reads inside MULTI/EXEC go through the
    /// Raft log instead.
    /// </summary>
    public virtual bool IsPlainRead(Invocation invocation) => OnlyReads(invocation);

    /// <summary>
    /// Returns the keys and values that an invocation writes. Canaries among them are searched for on disk.
    /// </summary>
    public virtual IEnumerable<(string? Key, OperationValue Value)> Written(string? key, string function, OperationValue value) => function == FunctionName.Txn
        ? Enumerable.Range(0, Math.Max(0, value.Count)).Select(step => value[step]).Where(step => step.Count > 2 && !ReadingCalls.IsRead(step)).Select(step => (step[1].Text, step[2]))
        : [(key, value)];

    /// <summary>The table of requests that this workload races in pairs, or null.</summary>
    internal virtual CollisionTable? Collisions => null;

    /// <summary>
    /// Returns the probability that an operation is raced against a copy of itself (<see cref="Invocation.Rival"/>).
    /// </summary>
    internal virtual double RaceShare(Invocation invocation) => 0;

    /// <summary>
    /// Classifies a request by its commands. Scripts need the leader, because elastickv's followers do not forward
    /// them.
    /// </summary>
    internal static RequestKind KindOf(ImmutableArray<string> commands, bool writes) =>
        new(commands) { Writes = writes, NeedsLeader = commands[0] is "EVAL" or "EVALSHA" };

    internal RequestKind KindOf(Invocation invocation) =>
        KindOf(CommandsOf(invocation), !OnlyReads(invocation)) with
        {
            IsLarge = IsLarge(invocation),
            ImpliedKeys = ListImpliedKeys(invocation),
        };

    /// <inheritdoc cref="RequestKind.ImpliedKeys"/>
    private protected virtual ImmutableArray<string> ListImpliedKeys(Invocation invocation) => [];

    /// <inheritdoc cref="RequestKind.IsLarge"/>
    private protected virtual bool IsLarge(Invocation invocation) => false;

    protected static ArgumentException Unknown(Invocation invocation) => new($"the workload has no operation {invocation.Function}", nameof(invocation));

    protected static bool OnlyReads(Invocation invocation) => ReadingCalls.OnlyReads(invocation.Function, invocation.Value);
}
