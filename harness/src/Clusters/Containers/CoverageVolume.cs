using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// The <c>GOCOVERDIR</c> of all containers of a <c>-cover</c> build. It is a volume of its own, so that it outlives
/// them, and is neither captured nor hit by disk faults.
/// </summary>
/// <param name="Image">The image, with the volume and the variable.</param>
/// <param name="Holder">A container that is never started, through which the volume is read.</param>
internal sealed record CoverageVolume(NodeImage Image, string Holder)
{
    private const string Root = "/var/lib/elastickv-coverage";
    private const string Folder = $"{Root}/{GoRuntime.CoverFolder}";

    private static readonly TimeSpan CopyTimeout = TimeSpan.FromSeconds(30);

    public static async Task<CoverageVolume> CreateAsync(
        EngineClient engine, RunLabels labels, NodeImage image, ImageUser owner, CancellationToken cancellationToken)
    {
        var covered = image.With(GoRuntime.CoverVariable, Folder).With(labels.CreateMount(GoRuntime.CoverFolder, Root));
        var holder = await covered.CreateAsync(
            GoRuntime.CoverFolder, covered.Container(NodeCommandLine.HelpArguments, "none", mounts: null));
        using var archive = new VolumeArchive(owner);
        archive.Folder(GoRuntime.CoverFolder);
        await engine.Containers.WriteArchiveAsync(holder, Root, archive.Finish(), cancellationToken);
        return new CoverageVolume(covered, holder);
    }

    /// <summary>
    /// Copies the files to the run's folder. A failure is only reported, so that cleaning up goes on.
    /// </summary>
    public async Task CollectAsync(EngineClient engine, DockerClusterOptions options)
    {
        using var timeout = new CancellationTokenSource(CopyTimeout);
        try
        {
            await engine.Containers.ReadArchiveAsync(
                Holder, Folder, archive => DiskExport.UnpackAsync(archive, Place, timeout.Token), timeout.Token);
        }
        catch (Exception e)
            when (e is EngineException or IOException or InvalidDataException or OperationCanceledException)
        {
            options.Say($"Go coverage could not be copied from the containers: {e.Message}");
        }

        string Place(IReadOnlyList<string> parts) =>
            Path.Combine(options.RunDirectory, GoRuntime.CoverFolder, parts[^1]);
    }
}
