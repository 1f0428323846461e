using System.Security.Cryptography;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

internal static class NodeBinary
{
    private const string Name = "elastickv-node";

    private static readonly Lazy<string?> InToolPackage = new(() =>
        Path.Combine(AppContext.BaseDirectory, "node", Name) is var script && File.Exists(script)
            ? ToolLauncher.Prepare(script, Environment.GetFolderPath(
                Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify))
            : null);

    /// <summary>
    /// The reference node's path, searched for next to this executable, in the build output and in the tool package.
    /// Defaults to the first location, for error messages.
    /// </summary>
    public static string Default
    {
        get
        {
            var folder = Path.GetDirectoryName(Environment.ProcessPath) ?? AppContext.BaseDirectory;
            string[] places =
            [
                Path.Combine(folder, Name),
                Path.GetFullPath(Path.Combine(folder, "..", "node", Name)),
            ];
            return Array.Find(places, File.Exists) ?? InToolPackage.Value ?? places[0];
        }
    }

    /// <summary>
    /// Returns the reference node's SHA-256, which <c>make images</c> puts in an image label; null if the node is
    /// missing.
    /// </summary>
    public static string? Digest()
    {
        var library = Path.Combine(Path.GetDirectoryName(ResolveLink(Default))!, Path.ChangeExtension(Name, ".dll"));
        return File.Exists(library) ? Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(library))) : null;
    }

    private static string ResolveLink(string path) =>
        File.Exists(path) && File.ResolveLinkTarget(path, returnFinalTarget: true) is { } target ? target.FullName : path;
}
