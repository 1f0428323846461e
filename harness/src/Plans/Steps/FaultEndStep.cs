namespace Elastickv.Jepsen.Harness.Plans.Steps;

internal sealed record FaultEndStep : Step
{
    /// <summary>The id of the <see cref="FaultBeginStep"/>.</summary>
    public required string Fault { get; init; }
}
