using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>
/// Takes the steps of a life that run an offline tool. The admin tool gets a copy of the files on this machine, so it
/// works with every driver. Only its exit code is compared.
/// </summary>
internal sealed class ToolActions(StepContext step)
{
    private const string SidecarPath = $"encryption/{DataPaths.Sidecar}";

    private NodeAbilities Build => step.Cluster.Abilities;

    /// <exception cref="GrpcException">The tool rejects the backup, which counts as a refused call.</exception>
    public async Task VerifyBackupAsync(DiskEdit? damage)
    {
        var state = damage?.Apply(step.State, step.Life) ?? step.State;
        if (!await HasAsync(Feature.VerifyBackup, state))
            throw new GrpcException(GrpcStatus.Unimplemented, "the build lacks it");

        // The design has the sidecar in the data directory.
        var data = $"data/{step.Subject.Id}";
        var files = state.Subject.Files.Select(file => file.Path.StartsWith("data/", StringComparison.Ordinal)
            ? file
            : file with { Path = $"{data}/{file.Path}" });
        var (result, _) = await RunAsync(Feature.VerifyBackup, state, files, $"{data}/{SidecarPath}");
        var flaw = result.ExitCode == 0 ? step.State.Audit.FindUnreadable(state.Subject, ChooseKek(state)) : null;
        if (flaw is not null || (result.ExitCode != 0 && damage is null && !step.Life.IsDamaged))
        {
            step.Outcome.Add(LifeOutcome.Violations, LifeViolations.BackupMisjudged);
            if (flaw is not null)
                step.Outcome.Evidence.AddProof("the backup cannot be read", flaw);
            step.Outcome.Evidence.AddFailure($"the tool exits with {result.ExitCode}", result.Output.Trim());
        }

        if (result.ExitCode != 0)
            throw new GrpcException(GrpcStatus.FailedPrecondition, "the tool rejects the backup");
    }

    /// <summary>Starts the leader, rebuilds the follower's sidecar, and starts the follower.</summary>
    public async Task ResyncAsync()
    {
        var (leader, subject) = (step.Nodes[0], step.Subject);
        if (!await HasAsync(Feature.ResyncSidecar, step.State))
            return;
        var image = step.State.Images[0];
        await leader.StartAsync(image, new NodeStarts(step).ChooseLeaderFlags(), precedesLeader: false, step.Stop);
        await step.WaitAsync(async () =>
            (await leader.FindStatusAsync(0, step.Timeout, step.Stop))?.State == RaftAdminState.Leader
                ? null
                : "no node leads");
        var (result, sidecar) = Build.Features[Feature.ResyncSidecar].Words.IsEmpty
            ? await RunOwnCommandAsync()
            : await RunAsync(Feature.ResyncSidecar, step.State, step.State.Subject.Files, SidecarPath);
        step.Outcome.Add(LifeOutcome.Answer, result.ExitCode == 0 ? LifeOutcome.Accepted : "the resync fails");
        if (result.ExitCode != 0)
            step.Outcome.Evidence.AddFailure($"the tool exits with {result.ExitCode}", result.Output.Trim());
        if (sidecar is not null)
            step.State = FileEdits.PutSidecar(step.State, sidecar);
        await subject.StartAsync(step.State.Subject, step.State.Flags, precedesLeader: false, step.Stop);

        async Task<(CommandResult, byte[]?)> RunOwnCommandAsync()
        {
            await subject.Node.RestoreAsync(step.State.Subject, step.Stop);
            await subject.AmendStartAsync(step.State.Flags with { IgnoresEarlier = true }, step.Stop);
            return (await subject.Node.ResyncSidecarAsync(step.Stop), await subject.Node.ReadSidecarAsync(step.Stop));
        }
    }

    private async Task<bool> HasAsync(Feature tool, LifeState state)
    {
        var isOwn = tool == Feature.ResyncSidecar && Build.Features[tool].Words.IsEmpty;
        var lack = !await OfflineTools.HasAsync(Build, tool, step.Stop) ? tool.Name
            : step.Cluster.KeyService is not null && !isOwn ? "a KEK file"
            : state.Lacks;
        if (lack is not null)
            step.Lack(lack);
        return lack is null;
    }

    /// <summary>Runs the admin tool on a copy of these files, and returns the sidecar that it leaves.</summary>
    private async Task<(CommandResult Result, byte[]? Sidecar)> RunAsync(
        Feature tool, LifeState state, IEnumerable<DiskFile> files, string sidecar)
    {
        using var folder = TemporaryFolder.Create("tool");
        var copy = new NodeFolder(folder.Path, folder.Path);
        await copy.RestoreAsync(state.Subject with { Files = [.. files] }, step.Stop);
        var values = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["id"] = step.Subject.Id,
            ["data"] = copy.Data,
            ["backup"] = Path.Combine(copy.Data, step.Subject.Id),
            ["sidecar"] = Path.Combine(folder.Path, sidecar),
            ["kek"] = Path.Combine(folder.Path, "kek"),
            ["leader"] = $"{step.Leader.Node.Admin}",
        };
        KekFile.Write(values["kek"], ChooseKek(state).ToArray());
        var result = await OfflineTools.RunAsync(Build, tool, values, step.Stop);
        return (result, await copy.ReadSidecarAsync(step.Stop));
    }

    private ReadOnlyMemory<byte> ChooseKek(LifeState state) =>
        DecodedDisk.ReadSidecar(step.State.Images[0])?.Keys.Values
            .Any(key => state.Audit.FindKek(key.Wrapped) == 1) == true ? step.Cluster.NextKek : state.Keys.Kek;
}
