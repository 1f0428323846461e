using System.Buffers;

namespace Elastickv.Jepsen.Checker.Formats.Json;

/// <summary>Cuts a stream into blocks of whole lines, so that several threads can read one file.</summary>
internal sealed class LineBlockReader(Stream stream, string source)
{
    public const int BlockBytes = 1 << 18;

    /// <summary>The longest accepted line, in bytes.</summary>
    public const int MaxLineBytes = 1 << 28;

    private byte[] _rest = [];

    /// <summary>Reads the next block. Do not call it again after the last block.</summary>
    /// <exception cref="MalformedInputException">The file cannot be read, or a line is too long.</exception>
    public LineBlock Read()
    {
        var block = ArrayPool<byte>.Shared.Rent(Math.Max(BlockBytes, _rest.Length + (BlockBytes / 2)));
        _rest.CopyTo(block, 0);
        var length = _rest.Length + Fill(block.AsSpan(_rest.Length));
        if (length < block.Length)
            return new LineBlock(block, length, IsLast: true);
        return block.AsSpan().Contains((byte)'\n') ? Cut(block, length) : ReadLongLine(block);
    }

    /// <summary>Ends the block at its last line feed, saving the remainder for the next block.</summary>
    private LineBlock Cut(byte[] block, int length)
    {
        var end = block.AsSpan(0, length).LastIndexOf((byte)'\n') + 1;
        _rest = block[end..length];
        return new LineBlock(block, end, IsLast: false);
    }

    /// <summary>
    /// Reads a line longer than one block. The pieces are joined only at its end, so an endless line uses no more than
    /// the limit.
    /// </summary>
    private LineBlock ReadLongLine(byte[] first)
    {
        List<byte[]> pieces = [first];
        var (length, isLast) = (first.Length, false);
        do
        {
            if (length > MaxLineBytes)
                throw new MalformedInputException(source, 0, $"has a line of more than {MaxLineBytes} bytes");
            pieces.Add(new byte[BlockBytes]);
            var read = Fill(pieces[^1]);
            (length, isLast) = (length + read, read < BlockBytes);
        }
        while (!isLast && !pieces[^1].AsSpan().Contains((byte)'\n'));

        var block = ArrayPool<byte>.Shared.Rent(pieces.Sum(piece => piece.Length));
        var at = 0;
        foreach (var piece in pieces)
        {
            piece.CopyTo(block, at);
            at += piece.Length;
        }

        ArrayPool<byte>.Shared.Return(first);
        return isLast ? new LineBlock(block, length, IsLast: true) : Cut(block, length);
    }

    private int Fill(Span<byte> buffer)
    {
        try
        {
            return stream.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false);
        }
        catch (Exception e) when (e is InvalidDataException or IOException)
        {
            throw new MalformedInputException(source, 0, $"cannot be read: {e.Message}", e);
        }
    }
}
