namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>A step that only waits for its trigger while the clients keep running.</summary>
internal sealed record WaitStep : Step
{
    /// <summary>
    /// Whether a quiet period follows the wait: no fault begins until the active ones are healed, the leader has
    /// committed writes and every replica has caught up.
    /// </summary>
    public bool Quiet { get; init; }
}
