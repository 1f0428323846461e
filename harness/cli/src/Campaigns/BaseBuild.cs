using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Rollouts;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>The build that a candidate is compared with.</summary>
/// <param name="Node">Its binary or image.</param>
/// <param name="Budget">How long all comparisons of the command may take.</param>
internal sealed record BaseBuild(RunSubject Node, TimeSpan Budget)
{
    /// <summary>
    /// The same run on this build. A planted defect stands for the candidate's change, and is left out.
    /// </summary>
    public RolloutRequest Repeat(RolloutRequest request) => request with
    {
        Plan = request.Plan with { Settings = request.Plan.Settings with { Defect = null } },
        Subject = request.Subject with { Node = Node.Node, IsNamed = true, Commit = Node.Commit },
        IsBase = true,
    };
}
