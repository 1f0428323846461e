using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>What plans, the runner and the manual know about a fault without running it.</summary>
internal readonly record struct FaultDescription
{
    /// <summary>The name used in plans, timelines and <c>--faults</c>.</summary>
    public required string Name { get; init; }

    /// <summary>The fault's <see cref="FaultGroup"/>, which <c>--faults</c> also accepts.</summary>
    public required string Group { get; init; }

    /// <summary>The text shown in the help and the manual.</summary>
    public required string Summary { get; init; }

    public FaultTraits Traits { get; init; }

    /// <summary>The <see cref="RolloutAction"/> that must precede the fault; null for none.</summary>
    public string? After { get; init; }

    /// <summary>The <see cref="AdminCall"/> that the fault requires and a build may lack; null for none.</summary>
    public string? OptionalCall { get; init; }

    /// <summary>The part of the targets' disks where writes fail, if limited to one part.</summary>
    public Place? FailingPlace { get; init; }

    /// <summary>
    /// The planted defect that the fault is known to expose in the reference node; null if a dedicated test verifies
    /// the fault instead.
    /// </summary>
    public FaultProof? Proof { get; init; }
}
