using System.ComponentModel;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>How a step of the rollout went: what the details of <see cref="RunEventKind.RolloutEnd"/> events begin with.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class RolloutOutcome
{
    public const string Done = "done";
    public const string NotDone = "not done";

    /// <summary>The node does not know the call, which is one of those that it need not have.</summary>
    public const string Unavailable = "unavailable";
}
