using System.Text;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// Supplies containers with the variables and files of optional node settings. The files are on a volume that disk
/// captures exclude.
/// </summary>
internal sealed class SettingVolume(NodeTuning tuning, Mount? mount)
{
    public const string Root = "/run/elastickv-settings";

    private const string Name = "settings";

    public static async Task<SettingVolume> CreateAsync(
        EngineClient engine, RunLabels labels, NodeImage image, ImageUser owner, NodeTuning tuning,
        CancellationToken cancellationToken)
    {
        if (tuning.Files.IsEmpty)
            return new SettingVolume(tuning, mount: null);

        var mount = labels.CreateMount(Name, Root);
        var holder = await image.CreateAsync(Name, image.Container(NodeCommandLine.HelpArguments, "none", [mount]));
        using var archive = new VolumeArchive(owner);
        foreach (var (name, text) in tuning.Files)
            archive.File(name, Encoding.UTF8.GetBytes(text), UnixFileMode.UserRead);
        await engine.Containers.WriteArchiveAsync(holder, Root, archive.Finish(), cancellationToken);
        return new SettingVolume(tuning, mount);
    }

    /// <summary>Returns a copy of the image with the settings volume and one node's variables.</summary>
    public NodeImage AddTo(NodeImage image, string node) => (mount is null ? image : image.With(mount))
        .With(tuning.OptionsOf(node).SelectMany(options => options.Variables));
}
