namespace Testcontainers.Elastickv;

/// <summary>
/// The paths inside a node's container. Volume roots belong to root, so the node uses subfolders created for its user
/// before the first start.
/// </summary>
internal static class NodePaths
{
    public const string DataVolume = "/var/lib/elastickv/data";
    public const string SidecarVolume = "/var/lib/elastickv/encryption";
    public const string KekVolume = "/run/elastickv-kek";

    /// <summary>The value of <c>--raftDataDir</c>.</summary>
    public const string Data = DataVolume + "/" + DataFolder;

    public const string SidecarFolder = SidecarVolume + "/" + KeysFolder;
    public const string Sidecar = SidecarFolder + "/" + SidecarName;
    public const string Kek = KekVolume + "/" + KekName;
    public const string NextKek = KekVolume + "/" + NextKekName;

    /// <summary>The name of the data folder in a disk capture or a host-backed volume.</summary>
    public const string DataDisk = "data";

    /// <summary>The name of the sidecar folder in a disk capture or a host-backed volume.</summary>
    public const string SidecarDisk = "encryption";

    public const string DataFolder = "raft";
    public const string KeysFolder = "keys";
    public const string SidecarName = "keys.json";
    public const string KekName = "kek";
    public const string NextKekName = "kek-next";

    /// <summary>
    /// Maps a path in a disk capture to its container path. Returns null if it belongs to neither volume.
    /// </summary>
    public static string? OfCopy(string path) =>
        path.StartsWith($"{DataDisk}/", StringComparison.Ordinal) ? Data + path[DataDisk.Length..]
        : path.StartsWith($"{SidecarDisk}/", StringComparison.Ordinal) ? SidecarFolder + path[SidecarDisk.Length..]
        : null;

    /// <summary>Maps a container path to its path in a disk capture. Returns null if it is on neither volume.</summary>
    /// <param name="copy">The copy's folder.</param>
    public static string? BelowCopy(string copy, string path) =>
        path.StartsWith(Data + "/", StringComparison.Ordinal) ? $"{copy}/{DataDisk}{path[Data.Length..]}"
        : path.StartsWith(SidecarFolder + "/", StringComparison.Ordinal) ? $"{copy}/{SidecarDisk}{path[SidecarFolder.Length..]}"
        : null;
}
