using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Harness.Clusters.Keys;

internal static class SidecarContent
{
    /// <summary>Parses a sidecar. Returns null if the content is null or invalid.</summary>
    public static Sidecar? Parse(byte[]? content) => content is null
        ? null
        : SidecarReader.Read(new DiskFile(DataPaths.Sidecar, content.Length, () => new MemoryStream(content)), out _);
}
