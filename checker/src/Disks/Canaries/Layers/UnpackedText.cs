using System.Buffers;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// What a packed stream holds, in pieces that overlap. Another stream may begin in a piece and go on behind it: then what follows is unpacked ahead, and kept for the pieces to come. So a chain
/// of packings is undone in one pass, whatever its length.
/// </summary>
/// <remarks>
/// Bytes that begin like a stream may go on like one for a while, and a file may have thousands of such places: a stream that breaks within its first piece costs nothing of the budget.
/// </remarks>
internal sealed class UnpackedText(Stream packed, Packing packing, Origin origin, UnpackBudget budget) : IDisposable
{
    private const int PieceSize = 1 << 18;

    /// <summary>Small steps, because the step in which a stream breaks gives nothing.</summary>
    private const int Step = 1 << 12;

    private readonly byte[] _piece = ArrayPool<byte>.Shared.Rent(PieceSize);
    private readonly byte[] _step = new byte[Step];
    private Stream? _plain;
    private SpillStore? _ahead;
    private long _unspent;
    private int _filled;
    private bool _isBegun;
    private bool _isOver;

    /// <summary>The piece, valid until the next.</summary>
    public ReadOnlySpan<byte> Piece => _piece.AsSpan(0, _filled);

    /// <summary>How much of its beginning was already in the piece before.</summary>
    public int Seen { get; private set; }

    /// <summary>Whether the stream turned out to be none, or damaged.</summary>
    public bool IsBroken { get; private set; }

    /// <summary>Whether it is certain by now that there is a stream.</summary>
    public bool IsProven { get; private set; }

    /// <summary>Goes on to the next piece; false behind the last.</summary>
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

    /// <summary>The same bytes from a place in the piece on, for as long as it is the piece.</summary>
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
        catch (Exception exception) when (IsOfTheStream(exception))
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

    /// <summary>Decompressors meet damage with exceptions of many kinds. Those that say that the file itself cannot be read are for others.</summary>
    private static bool IsOfTheStream(Exception exception) =>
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
