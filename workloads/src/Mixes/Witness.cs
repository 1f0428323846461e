using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>A successful operation that a history must hold for its workload to count as tested.</summary>
/// <param name="Absence">What it means that it is missing, such as "no bucket listing succeeded".</param>
/// <param name="Commands">The commands that the operation sends.</param>
public sealed record Witness(string Absence, ImmutableArray<string> Commands)
{
    /// <summary>Timers may fire a little early.</summary>
    private const double WaitTolerance = 0.9;

    /// <summary>Which of the operations with these commands qualify.</summary>
    public Func<Invocation, bool> Applies { get; init; } = _ => true;

    /// <summary>What the successful completion must show.</summary>
    public Func<Completion, bool> Holds { get; init; } = _ => true;

    /// <summary>Makes an operation that ordinary draws do not yield; its result is null if it cannot yet.</summary>
    public Func<OperationSlot, Invocation?>? Generate { get; init; }

    /// <summary>Whether the workload can do without these commands if they are avoided or unsupported.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Whether another witness tests the same feature, so that a node without these commands lacks nothing.</summary>
    public bool HasAlternative { get; init; }

    /// <summary>Whether only the final reads reach it.</summary>
    public bool IsFinal { get; init; }

    /// <summary>Whether early versions of the suite never did this, so that their stored runs need not show it.</summary>
    public bool IsAbsentFromEarlyRuns { get; init; }

    /// <summary>
    /// Whether only a run that tried it must show it. It is for an operation that was added to a released workload.
    /// </summary>
    internal bool IsDueOnceTried { get; init; }

    /// <summary>An operation with these commands succeeded.</summary>
    public static Witness Succeeded(params ImmutableArray<string> commands) => new($"no {commands[0]} succeeded", commands);

    /// <summary>The same for commands that the workload can do without.</summary>
    public static Witness Optional(params ImmutableArray<string> commands) => Succeeded(commands) with { IsOptional = true };

    /// <summary>A blocking read found nothing, and the node held its reply for the whole timeout.</summary>
    /// <param name="commands">The commands, the blocking one first.</param>
    /// <param name="wait">The timeout of the command.</param>
    /// <param name="idleRead">A blocking read of a key that is never written.</param>
    /// <param name="isEmpty">Whether a result holds nothing.</param>
    public static Witness Blocked(
        ImmutableArray<string> commands, TimeSpan wait, Invocation idleRead, Func<OperationValue, bool> isEmpty) =>
        new($"no {commands[0]} blocked until its timeout", commands)
        {
            Holds = completion => isEmpty(completion.Value) && completion.Latency >= wait * WaitTolerance,
            Generate = _ => idleRead,
            IsOptional = true,
            IsAbsentFromEarlyRuns = true,
        };

    internal bool Needs(IEnumerable<string> commands) => Commands.Intersect(commands, StringComparer.Ordinal).Any();

    internal bool Matches(MixedWorkload workload, Invocation invocation) =>
        workload.CommandsOf(invocation).Contains(Commands[0]) && Applies(invocation);

    internal bool IsShownBy(MixedWorkload workload, Invocation invocation, Completion completion) =>
        completion.Type == OperationType.Ok && Matches(workload, invocation) && Holds(completion);
}
