using System.Buffers;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Reads a compressed stream as overlapping buffers of decompressed bytes. If a nested stream extends past the buffer,
/// the data is read ahead and kept, so any nesting takes one pass.
/// </summary>
/// <remarks>
/// A stream that fails within its first buffer is not charged to the budget, since a file may have thousands of false
/// headers.
/// </remarks>
internal sealed class UnpackedText(Stream packed, Packing packing, Origin origin, UnpackBudget budget) : IDisposable
{
    private const int PieceSize = 1 << 18;

    /// <summary>The number of bytes decompressed per read. Small, because a failing read loses its output.</summary>
    private const int Step = 1 << 12;

    private readonly byte[] _piece = ArrayPool<byte>.Shared.Rent(PieceSize);
    private readonly byte[] _step = new byte[Step];
    private Stream? _plain;
    private SpillStore? _ahead;
    private long _unspent;
    private int _filled;
    private bool _isBegun;
    private bool _isOver;

    /// <summary>The current decompressed buffer, valid until <c>Next</c> is called.</summary>
    public ReadOnlySpan<byte> Piece => _piece.AsSpan(0, _filled);

    /// <summary>The number of leading bytes that overlap the previous buffer.</summary>
    public int Seen { get; private set; }

    /// <summary>Whether decompression failed, because the data is damaged or not compressed.</summary>
    public bool IsBroken { get; private set; }

    /// <summary>Whether the first buffer decompressed without error, which rules out a false header match.</summary>
    public bool IsProven { get; private set; }

    /// <summary>Decompresses the next buffer. Returns false at the end of the stream.</summary>
    public bool Next()
    {
        Seen = Math.Min(SegmentScanner.Overlap, _filled);
        _piece.AsSpan(_filled - Seen, Seen).CopyTo(_piece);
        _filled = Seen;
        while (_filled < PieceSize)
        {
            var read = Fill(_piece.AsSpan(_filled, PieceSize - _filled));
            if (read == 0)
                break;
            _filled += read;
        }

        IsProven |= !IsBroken;
        Spend();
        return _filled > Seen;
    }

    /// <summary>
    /// Opens the decompressed data from an offset in the current buffer. The stream is valid until <c>Next</c> is
    /// called.
    /// </summary>
    public Stream OpenAt(int offset) => new Continued(this, offset);

    public void Dispose()
    {
        ArrayPool<byte>.Shared.Return(_piece);
        _ahead?.Dispose();
        _plain?.Dispose();
        packed.Dispose();
    }

    private int Fill(Span<byte> target) => _ahead?.Take(target) is > 0 and var taken ? taken : Unpack(target);

    private int ReadAt(long position, Span<byte> target)
    {
        if (position < _filled)
        {
            var here = _piece.AsSpan((int)position, Math.Min(target.Length, _filled - (int)position));
            here.CopyTo(target);
            return here.Length;
        }

        _ahead ??= new SpillStore();
        while (_ahead.Length <= position - _filled)
        {
            var read = Unpack(_step);
            if (read == 0)
                return 0;
            _ahead.Add(_step.AsSpan(0, read));
        }

        return _ahead.Read(position - _filled, target);
    }

    private int Unpack(Span<byte> target)
    {
        if (_isOver || budget.IsSpent(origin))
            return 0;
        var read = 0;
        try
        {
            if (!_isBegun)
                _plain = packing.Unpack(packed);
            _isBegun = true;
            read = _plain?.Read(target[..Math.Min(Step, target.Length)]) ?? 0;
        }
        catch (Exception exception) when (IsDecompressionError(exception))
        {
            IsBroken = true;
            if (exception is NotSupportedException && packing == Packing.Zip)
                budget.Leave(origin, exception.Message);
        }

        _isOver = read == 0;
        _unspent += read;
        if (IsProven)
            Spend();
        return read;
    }

    private void Spend()
    {
        if (!IsProven || _unspent == 0)
            return;
        budget.Spend(origin, _unspent);
        _unspent = 0;
    }

    /// <summary>
    /// Checks whether an exception indicates invalid compressed data, rather than an I/O error, cancellation or lack of
    /// memory.
    /// </summary>
    private static bool IsDecompressionError(Exception exception) =>
        exception is EndOfStreamException or not (IOException or UnauthorizedAccessException or OperationCanceledException or OutOfMemoryException);

    private sealed class Continued(UnpackedText text, long start) : ReadOnlyStream
    {
        private long _position = start;

        public override int Read(Span<byte> buffer)
        {
            var read = text.ReadAt(_position, buffer);
            _position += read;
            return read;
        }
    }
}
