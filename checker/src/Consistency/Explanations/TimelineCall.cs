using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Explanations;

/// <summary>A call and its label in a <see cref="Timeline"/> drawing.</summary>
internal sealed record TimelineCall(Call Call, string Label)
{
    /// <summary>Whether this call exposes the violation, and so is drawn in red.</summary>
    public bool IsGuilty { get; init; }

    /// <summary>The call's 1-based position in the order shown; 0 for none.</summary>
    public int Place { get; init; }
}
