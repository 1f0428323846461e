using System.Collections.Immutable;
using System.ComponentModel;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>A cause as one run showed it.</summary>
/// <param name="Cause">The cause.</param>
/// <param name="Timeline">The timeline of the run.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record CauseOccurrence(Cause Cause, ImmutableArray<RunEvent> Timeline)
{
    /// <summary>The parts of all causes of the run. A bound counts similar findings under whichever cause.</summary>
    public ImmutableArray<CausePart> AllParts { get; init; } = Cause.Parts;
}
