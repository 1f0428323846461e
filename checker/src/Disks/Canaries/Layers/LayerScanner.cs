using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Searches bytes for canaries and keys, then recursively decodes and searches any encoded or compressed data in them,
/// up to a depth limit. Not thread-safe.
/// </summary>
/// <remarks>
/// <see cref="EncodedRuns"/> finds text runs, which are offered to every decoder, and <see cref="CompressedStreams"/>
/// finds compression headers. Their output is searched in the same way, within the limits of
/// <see cref="UnpackBudget"/>.
/// </remarks>
internal sealed class LayerScanner(NeedleIndex index, PartSearch parts, ScanTally tally, UnpackBudget budget) : IRunVisitor, IViewSink
{
    private const int Levels = Layer.MaximumDepth + Layer.FreeHalvings + 1;

    private readonly string[] _names = new string[Levels];
    private readonly List<Match>[] _matches = [.. Enumerable.Range(0, Levels).Select(_ => new List<Match>())];
    private readonly List<(int Offset, Packing Packing)>[] _streams =
        [.. Enumerable.Range(0, Levels).Select(_ => new List<(int Offset, Packing Packing)>())];
    private readonly UnpackedText?[] _texts = new UnpackedText?[Levels];
    private readonly CutStreams[] _cut = [.. Enumerable.Range(0, Levels).Select(_ => new CutStreams())];
    private readonly List<PartMatch> _found = [];
    private readonly HashSet<UInt128> _deepViews = [];
    private readonly int _shortestRun = Math.Min(index.ShortestRun, parts.ShortestRun);
    private Origin _origin;
    private long _runOffset;
    private int _depth;
    private int _encodings;

    public KeyNumbers? Numbers { get; init; }

    public TraceSearch? Traces { get; init; }

    private bool IsAtLimit => _depth >= Layer.MaximumDepth
        && _depth - Math.Min(Layer.FreeHalvings, _names.Take(_depth).Count(Layer.HalvesRuns)) >= Layer.MaximumDepth;

    /// <summary>Searches one buffer of a file, including any encoded or compressed data in it.</summary>
    /// <param name="seen">The length of the overlap with the previous buffer.</param>
    public void ScanPiece(ReadOnlySpan<byte> text, int seen, Origin origin)
    {
        _origin = origin;
        (_depth, _encodings) = (0, 0);
        _deepViews.Clear();
        text = WithoutRepetition(text, seen);
        _matches[0].Clear();
        index.SearchOutsideRuns(text, _matches[0]);
        AddPlain(0);
        if (origin.File.Length <= PartSearch.LongestFile)
            parts.SearchOutsideRuns(text, _found);
        AddParts(0, layer: null);
        Descend(text, seen);
        SearchTraces(text);
    }

    /// <summary>
    /// Searches bytes that were extracted from a file, such as a decompressed block, including any nested encodings.
    /// </summary>
    public void ScanView(ReadOnlySpan<byte> view, string encoding, Origin origin)
    {
        _origin = origin;
        (_depth, _encodings) = (0, 0);
        _deepViews.Clear();
        _runOffset = 0;
        _cut[0].Reset();
        Take(view, 0, encoding);
    }

    void IRunVisitor.Text(ReadOnlySpan<byte> run, int offset)
    {
        if (_depth == 0)
        {
            _matches[0].Clear();
            index.SearchRun(run, _matches[0]);
            AddPlain(offset);
            parts.SearchRun(run, _found);
            AddParts(offset, layer: null);
        }

        SearchNumbers(run, offset);
        if (run.Length < index.ShortestRun)
            return;
        var outer = MoveTo(offset);
        Words.Decode(run, index.ShortestRun, this);
        PercentText.Decode(run, this);
        EscapedText.Decode(run, this);
        QuotedText.Decode(run, this);
        NumberText.Decode(run, this);
        PrefixedDumps.Decode(run, this);
        MemoryDumps.Decode(run, this);
        SignText.Decode(run, this);
        OldText.Decode(run, this);
        _runOffset = outer;
    }

    void IRunVisitor.Latin(ReadOnlySpan<byte> run, int offset)
    {
        if (run.Length < index.ShortestRun)
            return;
        var outer = MoveTo(offset);
        Latin1Text.Decode(run, this);
        _runOffset = outer;
    }

    void IRunVisitor.Wide(ReadOnlySpan<byte> run, int offset)
    {
        if (run.Length < index.ShortestRun)
            return;
        var outer = MoveTo(offset);
        WideText.Decode(run, this);
        _runOffset = outer;
    }

    public void Take(ReadOnlySpan<byte> view, int offset, string encoding)
    {
        if (view.Length < NeedleIndex.MinimumNeedle || !TryEnter(view))
            return;
        _encodings++;
        Take(view, offset, encoding, descend: true, text: null);
        _encodings--;
    }

    /// <summary>
    /// Checks the depth and size limits before decoded text is searched. Deeply nested duplicates are skipped, because
    /// different decoding orders often yield the same bytes.
    /// </summary>
    private bool TryEnter(ReadOnlySpan<byte> view)
    {
        if (_encodings >= Layer.FreeEncodings)
        {
            if (IsFiller(view) || !_deepViews.Add(RowDigest.Of(view)) || budget.IsSpent(_origin))
                return false;
            budget.Spend(_origin, view.Length);
        }

        if (!IsAtLimit)
            return true;
        ReportDepth();
        return false;
    }

    /// <summary>
    /// Checks whether the bytes vary too little to hold a value. Such data, like zeros read as UTF-16, decodes to
    /// itself repeatedly.
    /// </summary>
    private static bool IsFiller(ReadOnlySpan<byte> view)
    {
        for (var changes = 0; changes < NeedleIndex.MinimumNeedle / 2; changes++)
        {
            if (view.IndexOfAnyExcept(view[0]) is not (>= 0 and var next))
                return true;
            view = view[next..];
        }

        return false;
    }

    private void ReportDepth() => budget.Leave(_origin, $"is nested more than {Layer.MaximumDepth} layers deep");

    /// <param name="view">The decoded bytes.</param>
    /// <param name="offset">The start of the encoded input.</param>
    /// <param name="name">The encoding's name.</param>
    /// <param name="descend">Whether to search nested encodings too.</param>
    /// <param name="text">The decompressed stream that the view belongs to, if any.</param>
    private void Take(ReadOnlySpan<byte> view, int offset, string name, bool descend, UnpackedText? text)
    {
        if (view.Length < NeedleIndex.MinimumNeedle)
            return;
        var outer = _runOffset;
        if (_depth == 0)
            _runOffset += offset;
        _names[_depth++] = name;
        _texts[_depth] = text;
        var matches = _matches[_depth];
        matches.Clear();
        index.Search(view, matches);
        foreach (var match in matches)
            tally.Add(_origin with { Offset = _origin.Offset + _runOffset }, match, CurrentLayer());
        parts.Search(view, _found);
        if (_found.Count > 0)
            AddParts(0, CurrentLayer());
        if (descend)
            Descend(view, text?.Seen ?? 0);
        SearchTraces(view);
        _depth--;
        _runOffset = outer;
    }

    /// <summary>Records the matches in the file's raw bytes. Duplicates from the buffer overlap count once.</summary>
    private void AddPlain(int offset)
    {
        foreach (var match in _matches[0])
        {
            var start = _origin.Offset + offset + match.Position - (match.Reversed ? 0 : index.Offset(match.Needle));
            tally.Add(_origin with { Offset = Math.Max(0, start) }, match, layer: null);
        }
    }

    private void SearchNumbers(ReadOnlySpan<byte> run, int offset)
    {
        Numbers?.Search(run, _found);
        foreach (var part in _found)
        {
            var start = _origin.Offset + (_depth == 0 ? offset + part.Position : _runOffset);
            tally.Add(_origin with { Offset = start }, part, new Layer("a number", CurrentLayer()));
        }

        _found.Clear();
    }

    private void SearchTraces(ReadOnlySpan<byte> text)
    {
        if (_origin.File.Length <= PartSearch.LongestFile)
            Traces?.Search(text, _found);
        if (_found.Count > 0)
            AddParts(0, _depth == 0 ? null : CurrentLayer());
    }

    /// <summary>Moves the pending partial matches to the tally.</summary>
    private void AddParts(int offset, Layer? layer)
    {
        foreach (var part in _found)
            tally.Add(_origin with { Offset = _origin.Offset + (layer is null ? offset + part.Position : _runOffset) }, part, layer);
        _found.Clear();
    }

    private void Descend(ReadOnlySpan<byte> text, int seen)
    {
        var streams = _streams[_depth];
        streams.Clear();
        CompressedStreams.Find(text, streams);
        if (IsAtLimit)
        {
            if (streams.Exists(stream => stream.Packing.IsMarked))
                ReportDepth();
            EncodedRuns.Find(text, new EncodedRuns.Wanted(index.ShortestRun, seen), this);
            return;
        }

        var isPiece = _depth == 0 || _texts[_depth] is not null;
        if (isPiece)
            _cut[_depth].Reset();

        // Short runs are searched for parts only where they stand in the file itself.
        EncodedRuns.Find(text, new EncodedRuns.Wanted(_depth == 0 && _origin.File.Length <= PartSearch.LongestFile ? _shortestRun : index.ShortestRun, seen), this);
        if (isPiece)
            FollowCutStreams(text.Length);
        if (seen == 0 && (_depth == 0 ? IsFileAt(0) : _texts[_depth] is not null))
            streams.AddRange(BareStreams.Of(text, _depth == 0 ? _origin.File.Name : "").Select(packing => (0, packing)));
        if (_depth == 0 && IsFileAt(0) && _origin.Image.Label is CaptureLabel.Exports or CaptureLabel.Printed)
            BareStreams.FindAfterHeader(text, streams);
        foreach (var (offset, packing) in streams)
        {
            if (offset + packing.HeaderSize <= seen)
                continue;
            var outer = MoveTo(offset);
            Unpack(text, offset, packing);
            _runOffset = outer;
        }
    }

    private static ReadOnlySpan<byte> WithoutRepetition(ReadOnlySpan<byte> piece, int seen) =>
        Repetition.Shorten(piece, SegmentScanner.Overlap, seen + SegmentScanner.Overlap);

    /// <summary>
    /// Rereads encoded text with ever larger buffers, up to a limit, until the compressed streams inside it are
    /// complete.
    /// </summary>
    private void FollowCutStreams(int length)
    {
        if (_depth == 0 && (_origin.Place == Place.FileName || _origin.Offset + length >= _origin.File.Length))
            return;
        for (var growth = 2; _cut[_depth].Retry(); growth = 4)
        {
            using var source = _depth == 0 ? UnpackBudget.OpenAt(_origin.File, _origin.Offset) : _texts[_depth]!.OpenAt(0);
            if (source is null || length >= CutStreams.LongestPiece)
            {
                budget.Leave(_origin, $"is encoded as text and could not be decoded beyond {length} bytes");
                return;
            }

            var longer = new byte[Math.Min(CutStreams.LongestPiece, length * growth)];
            var read = source.ReadAtLeast(longer, longer.Length, throwOnEndOfStream: false);
            if (read > length)
                EncodedRuns.Find(longer.AsSpan(0, read), new EncodedRuns.Wanted(index.ShortestRun, Seen: 0), this);
            if (read < longer.Length)
                return;
            length = read;
        }
    }

    /// <summary>Returns the compressed streams that were cut off by the end of the innermost read buffer.</summary>
    private CutStreams CutOfPiece()
    {
        var depth = _depth;
        while (depth > 0 && _texts[depth] is null)
            depth--;
        return _cut[depth];
    }

    /// <summary>
    /// Checks whether a buffer offset is the start of a file's content. False while a file name is being searched.
    /// </summary>
    private bool IsFileAt(int offset) => _origin.Offset + offset == 0 && _origin.Place != Place.FileName;

    private void Unpack(ReadOnlySpan<byte> text, int offset, Packing packing)
    {
        var packed = _depth == 0 ? UnpackBudget.OpenAt(_origin.File, _origin.Offset + offset) : _texts[_depth]?.OpenAt(offset);
        var cut = packed is null && _depth > 0 ? CutOfPiece() : null;
        if (cut?.Wants(text[offset..]) == false)
            return;
        packed ??= new ViewStream(text[offset..].ToArray());
        using var plain = new UnpackedText(new CountedStream(new BufferedStream(packed, 1 << 14)), packing, _origin with { Offset = _origin.Offset + _runOffset }, budget);
        while (plain.Next())
            Take(WithoutRepetition(plain.Piece, plain.Seen), 0, packing.Name, plain.IsProven || IsText(plain.Piece), plain);
        if (packed is ViewStream { IsExhausted: true })
            cut?.Add(text[offset..]);
        if (plain.IsBroken && packing.IsMarked && _depth == 0 && IsFileAt(offset))
            budget.Leave(_origin, $"is {packing.Name} that is truncated or damaged");
    }

    /// <summary>
    /// Checks whether the first 256 bytes are at least 90% printable, which distinguishes a damaged compressed log from
    /// a false header match.
    /// </summary>
    private static bool IsText(ReadOnlySpan<byte> plain)
    {
        const int Looked = 256;
        var printable = 0;
        foreach (var value in plain[..Math.Min(Looked, plain.Length)])
            printable += value is (>= 0x20 and < 0x7F) or (byte)'\n' or (byte)'\r' or (byte)'\t' ? 1 : 0;
        return printable * 10 >= Math.Min(Looked, plain.Length) * 9;
    }

    /// <summary>
    /// Sets the file offset reported for matches, and returns the previous one. Has no effect inside decoded data.
    /// </summary>
    private long MoveTo(int offset)
    {
        var before = _runOffset;
        _runOffset = _depth == 0 ? offset : before;
        return before;
    }

    private Layer CurrentLayer()
    {
        Layer? layer = null;
        for (var i = 0; i < _depth; i++)
            layer = new Layer(_names[i], layer);
        return layer!;
    }
}
