using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters.Builds;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Points;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// Computes the cache key for a base build's results from its image label, user-supplied commit or digest. Ignores the
/// commit that Go embeds, which in a worktree is that of the enclosing checkout.
/// </summary>
internal static class BuildKey
{
    /// <summary>
    /// The image label that identifies the build. The standard revision label may be inherited from the base image.
    /// </summary>
    private const string Label = "elastickv-jepsen.build";

    private const int HeaderSize = 32;

    private static readonly byte[] GoHeader = [0xFF, .. " Go buildinf:"u8];

    public static async Task<string> FindAsync(BaseBuild against, EngineAddress? engine, CancellationToken stop)
    {
        var build = against.Node;
        var stated = build.Driver == RunSubject.DockerDriver
            ? (await Subjects.FindImageAsync(build.Node, engine, stop)).Labels.GetValueOrDefault(Label)
            : against.NamedCommit is { } commit && ReadGoBuild(NamedBuilds.Locate(build.Node)) is { } flags
                ? $"{commit} {flags}"
                : null;
        return stated is { Length: > 0 }
            ? Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(stated)))
            : await Subjects.IdentifyAsync(build, engine, stop) ?? "missing";
    }

    /// <summary>
    /// Reads a Go binary's build info, as <c>go version -m</c> does. Returns null if it is absent or the build may
    /// include local changes or modules.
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
            // The module's own version depends on the tags that a checkout has fetched.
            var lines = settings.Split('\n').Where(line => !line.StartsWith("mod\t", StringComparison.Ordinal));
            return settings.Contains("\tvcs.modified=false\n", StringComparison.Ordinal)
                && !settings.Split('\n').Any(IsOutsideCommit)
                ? $"{version} {hasPoints} {string.Join('\n', lines)}"
                : null;
        }
        catch (Exception e) when (e is IOException or FormatException)
        {
            return null;
        }
    }

    /// <summary>
    /// Checks whether a line names a local module that the commit does not fix. It fixes a folder of the checkout, and
    /// a link that <c>instrument</c> has made to a version in the module cache.
    /// </summary>
    private static bool IsOutsideCommit(string line) => line.Split('\t') is ["=>" or "dep", var path, "(devel)", ..]
        && (path.Contains("..", StringComparison.Ordinal) || !(path.StartsWith("./", StringComparison.Ordinal)
            || path.Contains("/elastickv-jepsen-modules/", StringComparison.Ordinal)));
}
