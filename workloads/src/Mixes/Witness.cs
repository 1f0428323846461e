using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>A successful operation that a history must hold for its workload to count as tested.</summary>
/// <param name="Absence">The message to show if it is missing, such as "no bucket listing succeeded".</param>
/// <param name="Commands">The commands that the operation sends.</param>
internal sealed record Witness(string Absence, ImmutableArray<string> Commands)
{
    /// <summary>The fraction of its timeout that a blocking read must last, since timers may fire early.</summary>
    private const double WaitTolerance = 0.9;

    /// <summary>Selects which invocations of the commands satisfy this coverage requirement.</summary>
    public Func<Invocation, bool> Applies { get; init; } = _ => true;

    /// <summary>The condition that the operation's successful completion must meet.</summary>
    public Func<Completion, bool> Holds { get; init; } = _ => true;

    /// <summary>
    /// Creates an operation that meets this coverage requirement, when the normal generator would not. Returns null if
    /// none is possible yet.
    /// </summary>
    public Func<OperationSlot, Invocation?>? Generate { get; init; }

    /// <summary>Whether the workload can do without these commands if they are avoided or unsupported.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Whether other commands cover the same feature, so that lacking these is not a coverage gap.</summary>
    public bool HasAlternative { get; init; }

    /// <summary>Whether only the final reads can satisfy this coverage requirement.</summary>
    public bool IsFinal { get; init; }

    /// <summary>Whether runs stored by early versions of the suite are exempt from this requirement.</summary>
    public bool IsAbsentFromEarlyRuns { get; init; }

    /// <summary>
    /// Whether runs that never attempted the operation are exempt from this requirement. Set for operations added after
    /// a workload's release.
    /// </summary>
    internal bool IsDueOnceTried { get; init; }

    /// <summary>Requires at least one successful operation with these commands.</summary>
    public static Witness Succeeded(params ImmutableArray<string> commands) => new($"no {commands[0]} succeeded", commands);

    /// <summary>Requires a successful operation with these commands, unless they are avoided or unsupported.</summary>
    public static Witness Optional(params ImmutableArray<string> commands) => Succeeded(commands) with { IsOptional = true };

    /// <summary>Requires a blocking read that returned nothing after waiting for its full timeout.</summary>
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
