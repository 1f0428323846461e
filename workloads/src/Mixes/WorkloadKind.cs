using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Canaries;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>A workload's metadata and factory.</summary>
/// <param name="Name">The name used in plans.</param>
/// <param name="Letter">The unique first letter of its keys.</param>
/// <param name="Summary">A one-line description for users.</param>
/// <param name="Create">Creates an instance, for a run or for checking one.</param>
internal sealed record WorkloadKind(string Name, char Letter, string Summary, Func<WorkloadTools, MixedWorkload> Create)
{
    /// <summary>The <see cref="CanaryType"/> that describes how the workload's values are stored.</summary>
    public string Stores { get; init; } = CanaryType.Text;

    /// <summary>The workload's relative share of the operations in a mix.</summary>
    public int Weight { get; init; } = 1;

    /// <summary>Whether the workload is part of the default mix.</summary>
    public bool IsUsual { get; init; } = true;

    /// <summary>The optional protocol that the workload requires; null if it needs none.</summary>
    public string? Protocol { get; init; }

    /// <summary>
    /// Whether clock skew can stall the workload, for example by keeping an SQS message invisible for an hour.
    /// </summary>
    public bool NeedsRightClocks { get; init; }

    /// <summary>
    /// Whether keys must not get edge-case suffixes, because the protocol forbids them or the checker derives key
    /// names.
    /// </summary>
    internal bool NeedsPlainKeys { get; init; }

    /// <summary>Counts the ordered pairs of the commands in the workload's coverage requirements.</summary>
    public int CountCommandPairs()
    {
        var commands = ListCommands().Count;
        return commands * commands;
    }

    internal HashSet<string> ListCommands()
    {
        using var codec = new CanaryCodec(0);
        var workload = Create(new WorkloadTools(this, new SeededRandom(0), codec));
        using var resources = workload as IDisposable;
        return workload.Witnesses.SelectMany(witness => witness.Commands).ToHashSet(StringComparer.Ordinal);
    }
}
