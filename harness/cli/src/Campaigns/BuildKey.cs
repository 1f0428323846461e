using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Points;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>
/// Names a build by its commit and build settings, so that its stored results hold when it is built again. A build that
/// does not state both is named by its digest.
/// </summary>
internal static class BuildKey
{
    /// <summary>The usual label of the revision will not do: an image inherits it from its base image.</summary>
    private const string Label = "elastickv-jepsen.build";

    private const int HeaderSize = 32;

    private static readonly byte[] GoHeader = [0xFF, .. " Go buildinf:"u8];

    public static string NameFolder(string store, string key) =>
        Path.Combine(store, "base-results", key.Split(':')[^1]);

    public static async Task<string> FindAsync(RunSubject build, EngineAddress? engine, CancellationToken stop)
    {
        var stated = build.Driver == RunSubject.DockerDriver
            ? (await Subjects.FindImageAsync(build.Node, engine, stop)).Labels.GetValueOrDefault(Label)
            : ReadGoBuild(build.Node);
        return stated is { Length: > 0 }
            ? Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(stated)))
            : await Subjects.DigestAsync(build, engine, stop) ?? "missing";
    }

    /// <summary>
    /// What <c>go version -m</c> prints. Null if local changes or a local module may be in the build.
    /// </summary>
    private static string? ReadGoBuild(string path)
    {
        if (NodeCommit.Find(path, GoHeader) is not { } header)
            return null;
        using var reader = new BinaryReader(File.OpenRead(path), Encoding.Latin1);
        reader.BaseStream.Position = header + HeaderSize;
        try
        {
            var (version, settings) = (reader.ReadString(), reader.ReadString());
            var hasPoints = NodeCommit.Find(path, Encoding.ASCII.GetBytes(PointProtocol.Variable)) is not null;
            return settings.Contains("\tvcs.modified=false\n", StringComparison.Ordinal)
                && !settings.Split('\n').Any(line => line.Split('\t') is ["=>" or "dep", _, "(devel)", ..])
                ? $"{version} {hasPoints} {settings}"
                : null;
        }
        catch (Exception e) when (e is IOException or FormatException)
        {
            return null;
        }
    }
}
