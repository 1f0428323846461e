namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>A chunk of a container's stdout or stderr.</summary>
internal readonly record struct LogFrame(bool IsError, ReadOnlyMemory<byte> Bytes);
