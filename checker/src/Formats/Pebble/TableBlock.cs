namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>A block of a table, decompressed.</summary>
/// <param name="Compressed">Whether the block is compressed on disk.</param>
/// <param name="Intact">Whether its checksum is right, or of a kind that is not verified.</param>
internal sealed record TableBlock(long Offset, ReadOnlyMemory<byte> Content, bool Compressed, bool Intact = true);
