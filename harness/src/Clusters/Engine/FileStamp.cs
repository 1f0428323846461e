namespace Elastickv.Jepsen.Harness.Clusters.Engine;

/// <summary>A file's length and modification time, used to detect changes without reading it.</summary>
internal sealed record FileStamp(long Length, DateTime Written);
