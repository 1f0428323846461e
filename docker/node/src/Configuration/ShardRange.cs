namespace Elastickv.Node.Configuration;

/// <summary>The keys from <paramref name="Start"/> up to the start of the next range belong to one group.</summary>
internal sealed record ShardRange(byte[] Start, ulong Group);
