using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Nemesis.Faults;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>The build that a candidate is compared with.</summary>
/// <param name="Node">Its binary or image.</param>
/// <param name="Budget">How long all comparisons of the command may take.</param>
internal sealed record BaseBuild(RunSubject Node, TimeSpan Budget)
{
    /// <summary>The base build's commit as given by the user, or null.</summary>
    public string? NamedCommit { get; init; }

    /// <summary>The commit that names the build in reports; null if it is unknown, or the tree had changes.</summary>
    public string? ShortCommit =>
        Node is { Commit: { } commit, IsModified: false } ? commit[..Math.Min(commit.Length, 8)] : null;

    /// <summary>
    /// Retargets a run request at the base build. Any planted defect is removed, because it represents the candidate's
    /// change.
    /// </summary>
    public RolloutRequest Repeat(RolloutRequest request) => request with
    {
        Plan = request.Plan with { Settings = request.Plan.Settings with { Defect = null } },
        Subject = request.Subject with { Node = Node.Node, IsNamed = true, Commit = Node.Commit, IsBase = true },
        IsBase = true,
    };

    /// <summary>Returns its digest, or else its name. Whatever starts it reports why it has none.</summary>
    public async Task<string> IdentifyAsync(CancellationToken stop)
    {
        try
        {
            return await Subjects.IdentifyAsync(Node, engine: null, stop) ?? Node.Node;
        }
        catch (Exception failure) when (failure is EngineException or ClusterException or IOException)
        {
            return Node.Node;
        }
    }

    /// <summary>Returns the name of an external program that both builds would share, or null.</summary>
    public string? FindSharedProgram(RolloutRequest request)
    {
        return request.Plan.Steps.Select(step => step switch
        {
            ProgramStep own => own.Program,
            FaultBeginStep { Fault: OperatorStep or AdminQueries } => FindShared(
                binary => AdminTool.Find(request.Plan.Settings.AdminBinary, binary, isInBinary: false)?.Program),
            FaultBeginStep { Fault: SnapshotRestore } => FindShared(
                binary => SnapshotTool.Find(isInBinary: false, binary, request.Store)?.Program),
            _ => null,
        }).FirstOrDefault(name => name is not null);

        string? FindShared(Func<string, string?> locate) =>
            locate(Node.Node) is { } path && path == locate(request.Subject.Node) ? Path.GetFileName(path) : null;
    }
}
