namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// The prefixes of <see cref="RunEventKind.RolloutEnd"/> event details, which give a rollout step's outcome.
/// </summary>
internal static class RolloutOutcome
{
    public const string Done = "done";
    public const string NotDone = "not done";

    /// <summary>The prefix for a step whose optional admin call the node does not implement.</summary>
    public const string Unavailable = "unavailable";
}
