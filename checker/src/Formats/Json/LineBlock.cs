using System.Buffers;

namespace Elastickv.Jepsen.Checker.Formats.Json;

/// <summary>A piece of a file that consists of whole lines; only the last of a file may lack its line feed.</summary>
/// <param name="Buffer">Rented from the shared array pool.</param>
/// <param name="IsLast">Whether the file ends here.</param>
internal readonly record struct LineBlock(byte[] Buffer, int Length, bool IsLast)
{
    public ReadOnlySpan<byte> Text => Buffer.AsSpan(0, Length);

    /// <summary>Returns the buffer to the pool, after which the block must not be used.</summary>
    public void Return() => ArrayPool<byte>.Shared.Return(Buffer);
}
