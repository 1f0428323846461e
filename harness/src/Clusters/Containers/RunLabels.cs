using System.Security.Cryptography;
using Docker.DotNet.Models;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Generates the names and labels of a run's Docker resources.</summary>
/// <param name="folder">The run's folder on the machine of its owner; null for a run that has none.</param>
internal sealed class RunLabels(string? folder = null)
{
    public const string Run = "elastickv-jepsen.run";
    public const string Owner = "elastickv-jepsen.owner";
    public const string Node = ElastickvNode.Label;

    /// <summary>The label that holds the run folder, to which disks are saved if the suite is killed.</summary>
    public const string Folder = "elastickv-jepsen.folder";

    private const int IdLength = 8;

    public string Id { get; } = RandomNumberGenerator.GetHexString(IdLength, lowercase: true);

    /// <summary>The label filter that matches this run's resources.</summary>
    public string Selector => $"{Run}={Id}";

    public Dictionary<string, string> Of(string? node = null)
    {
        var labels = new Dictionary<string, string>(StringComparer.Ordinal) { [Run] = Id, [Owner] = RunOwner.Own.ToString() };
        if (folder is not null)
            labels[Folder] = folder;
        if (node is not null)
            labels[Node] = node;
        return labels;
    }

    /// <summary>The unique name prefix of this run's resources.</summary>
    public string Prefix => $"elastickv-jepsen-{Id}";

    public string Name(string part) => $"{Prefix}-{part}";

    /// <summary>A volume of the run, which the Engine creates with the first container that mounts it.</summary>
    public Mount CreateMount(string part, string target) => new()
    {
        Type = "volume",
        Source = Name(part),
        Target = target,
        VolumeOptions = new VolumeOptions { Labels = Of() },
    };
}
