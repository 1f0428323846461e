namespace Elastickv.Node.Configuration;

/// <summary>A group's key range, from <paramref name="Start"/> up to the start of the next range.</summary>
internal sealed record ShardRange(byte[] Start, ulong Group);
