using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>A root cause found in a run, together with that run's timeline.</summary>
internal sealed record CauseOccurrence(Cause Cause, ImmutableArray<RunEvent> Timeline)
{
    /// <summary>
    /// The grouped findings of every failure cause in the run. A known issue's limit on similar findings applies to
    /// their total.
    /// </summary>
    public ImmutableArray<CausePart> AllParts { get; init; } = Cause.Parts;

    /// <summary>The path of a request file that shows the cause without any fault; null for none.</summary>
    public string? Requests { get; init; }

    /// <summary>The path of the run's plan; null if it is not at hand.</summary>
    public string? Plan { get; init; }
}
