using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Canaries;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>What is known of a workload before there is one; stands in the workload's own file, and in the catalogue.</summary>
/// <param name="Name">As plans spell it.</param>
/// <param name="Letter">What the names of its keys begin with. No other workload has it.</param>
/// <param name="Summary">One line for those who choose.</param>
/// <param name="Create">Makes it, for the run itself and each time that the run is judged.</param>
public sealed record WorkloadKind(string Name, char Letter, string Summary, Func<WorkloadTools, MixedWorkload> Create)
{
    /// <summary>What its values are in the store; see <see cref="CanaryType"/>.</summary>
    public string Stores { get; init; } = CanaryType.Text;

    /// <summary>How often it has its turn in a mix, beside others.</summary>
    public int Weight { get; init; } = 1;

    /// <summary>Whether it is in the mix of a run for which none is asked.</summary>
    public bool IsUsual { get; init; } = true;

    /// <summary>The protocol that a node may lack for it; null if every node has what it needs.</summary>
    public string? Protocol { get; init; }

    /// <summary>Whether a wrong clock stalls it, as when a message stays invisible for the hour of the error.</summary>
    public bool NeedsRightClocks { get; init; }

    /// <summary>Whether its keys get no awkward endings: its protocol forbids them, or its checks derive the names.</summary>
    internal bool NeedsPlainKeys { get; init; }

    /// <summary>The ordered pairs of the commands that it must be seen to send.</summary>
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
