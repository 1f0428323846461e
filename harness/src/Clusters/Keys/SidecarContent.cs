using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Harness.Clusters.Keys;

/// <summary>Reads the bytes of a <c>keys.json</c>.</summary>
internal static class SidecarContent
{
    /// <summary>Returns null if there are none, or if they are no sidecar.</summary>
    public static Sidecar? Parse(byte[]? content) => content is null
        ? null
        : SidecarReader.Read(new DiskFile(SidecarReader.FileName, content.Length, () => new MemoryStream(content)), out _);
}
