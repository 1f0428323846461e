using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability;

/// <summary>The result of checking one partition.</summary>
/// <param name="Procedure">Which procedure decided.</param>
/// <param name="Finding">The proof, or the reason for giving up; null when valid.</param>
/// <param name="Configurations">How many configurations a search visited; 0 where there was none.</param>
internal sealed record PartitionOutcome(Verdict Verdict, string Procedure, Finding? Finding = null, long Configurations = 0)
{
    /// <summary>Whether the verdict is unknown because of the memory limit rather than the time limit.</summary>
    public bool IsOutOfMemory { get; init; }
}
