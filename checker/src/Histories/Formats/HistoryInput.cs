using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories.Edn;

namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>A streamed history in any supported format, optionally gzip-compressed.</summary>
public sealed class HistoryInput : IDisposable
{
    private Stream _stream;
    private Func<Stream>? _reopen;
    private readonly string _source;
    private readonly NilReads _nilReads;
    private readonly Independence _independence;
    private HistoryReader? _jsonLines;
    private bool _isTorn;

    private HistoryInput(Stream stream, string source, HistoryFormat format, NilReads nilReads, Independence independence)
    {
        _stream = stream;
        _source = source;
        Format = format;
        _independence = independence == Independence.Auto && format == HistoryFormat.JsonLines ? Independence.No : independence;
        _nilReads = nilReads == NilReads.AsFormat ? (format == HistoryFormat.Edn ? NilReads.Unknown : NilReads.Missing) : nilReads;
    }

    /// <summary>The format; never <see cref="HistoryFormat.Auto"/>.</summary>
    public HistoryFormat Format { get; }

    /// <summary>The mapping of custom operation and field names. Set it before reading.</summary>
    public Renames Renames
    {
        get;
        set => (field, Fields) = (value, new HistoryFields(value.Fields));
    } = new();

    /// <summary>The first few unrecognized field names. Valid once reading has finished.</summary>
    public IReadOnlyList<string> IgnoredFields => Fields.Ignored;

    internal HistoryFields Fields { get; private set; } = new();

    /// <summary>Whether to treat line order as event order, regardless of times and indices.</summary>
    public bool TrustsLineOrder { get; set; }

    /// <summary>Whether the lines were not in the order of events, and were sorted.</summary>
    public bool IsSorted { get; private set; }

    /// <summary>The validator of line order; null if the order is trusted or the events are sorted.</summary>
    internal EventOrder? Order { get => TrustsLineOrder || IsSorted ? null : field; set; }

    /// <summary>Whether a nil that was read may stand for any value.</summary>
    public bool NilIsUnknown => _nilReads == NilReads.Unknown;

    /// <summary>
    /// Whether the input is JSON lines that need no transformation, so that a fast reader may parse the stream
    /// directly.
    /// </summary>
    internal bool IsPlain => Format == HistoryFormat.JsonLines && !NilIsUnknown && _independence == Independence.No
        && Renames.Operations.Count == 0 && !IsSorted;

    /// <summary>The underlying stream, for readers that bypass <see cref="ReadAll"/>.</summary>
    internal Stream Stream => _stream;

    /// <summary>The input's name in error messages.</summary>
    internal string Source => _source;

    /// <summary>Whether a truncated last line was skipped. Valid once reading has finished.</summary>
    public bool TornTail => _isTorn || (_jsonLines?.TornTail ?? false);

    /// <summary>The number of successful nil reads that were converted to indeterminate reads.</summary>
    public long UnknownReads { get; private set; }

    /// <exception cref="MalformedInputException">The file cannot be read.</exception>
    public static HistoryInput Open(
        string path, HistoryFormat format = HistoryFormat.Auto, NilReads nilReads = NilReads.AsFormat, Independence independence = Independence.Auto)
    {
        var input = Read(InputFile.Open(path), path, format, nilReads, independence);
        if (FolderImage.IsFile(path))
            input._reopen = () => Read(InputFile.Open(path), path, input.Format)._stream;
        return input;
    }

    /// <param name="stream">The text, which is disposed with the returned input.</param>
    /// <param name="source">The name used in error messages.</param>
    /// <param name="nilReads">What a completed read of nil means.</param>
    /// <param name="independence">Whether values are Jepsen's <c>[key value]</c> pairs.</param>
    /// <exception cref="MalformedInputException">The text cannot be read.</exception>
    public static HistoryInput Read(
        Stream stream, string source, HistoryFormat format = HistoryFormat.Auto, NilReads nilReads = NilReads.AsFormat, Independence independence = Independence.Auto)
    {
        var beginning = new byte[FormatDetector.LookaheadBytes];
        int length;
        try
        {
            length = stream.ReadAtLeast(beginning, beginning.Length, throwOnEndOfStream: false);
        }
        catch (Exception e) when (e is InvalidDataException or IOException)
        {
            stream.Dispose();
            throw new MalformedInputException(source, 0, $"cannot be read: {e.Message}", e);
        }

        var text = FormatDetector.StripByteOrderMark(beginning.AsMemory(0, length));
        Stream rewound = new PrefixedStream(text, stream);
        format = format == HistoryFormat.Auto ? FormatDetector.Detect(text.Span) : format;
        if (format == HistoryFormat.Edn || (format == HistoryFormat.JsonLines && !FormatDetector.HasObjectPerLine(text.Span)))
            rewound = new FormLines(rewound, source, isEdn: format == HistoryFormat.Edn);
        return new HistoryInput(rewound, source, format, nilReads, independence);
    }

    /// <summary>Streams the operations. The input can be read only once.</summary>
    /// <exception cref="MalformedInputException">Something is not an operation.</exception>
    public IEnumerable<Operation> ReadAll()
    {
        foreach (var operation in ReadRenamed())
        {
            if (_nilReads == NilReads.Unknown && operation is { Type: OperationType.Ok, Function: FunctionName.Read, Value.IsNil: true })
            {
                UnknownReads++;
                yield return operation with { Type = OperationType.Info };
            }
            else
            {
                yield return operation;
            }
        }
    }

    /// <summary>Reopens the file so that it is sorted in memory, after its lines were found out of order.</summary>
    /// <returns>False for any other error, and for a pipe.</returns>
    internal bool TryRestartSorted()
    {
        if (Order is not { IsBroken: true } || _reopen is null)
            return false;
        _stream.Dispose();
        (_stream, IsSorted, UnknownReads) = (_reopen(), true, 0);
        return true;
    }

    /// <summary>Records a truncated last line, for readers that bypass <see cref="ReadAll"/>.</summary>
    internal void MarkTorn() => _isTorn = true;

    public void Dispose() => _stream.Dispose();

    private IEnumerable<Operation> ReadRenamed()
    {
        var keys = new IndependentKeys(_independence);
        return Renames.Operations.Count == 0
            ? keys.Unwrap(ReadInOrder())
            : keys.Unwrap(ReadInOrder().Select(Renames.RenameFunction)).Select(Renames.RenameSteps);
    }

    private IEnumerable<Operation> ReadInOrder()
    {
        foreach (var operation in IsSorted ? EventOrder.Sort([.. ReadFormat()]) : ReadFormat())
        {
            Order?.Take(operation.Index, operation.Time, operation.Type);
            yield return operation;
        }
    }

    private IEnumerable<Operation> ReadFormat() => Format switch
    {
        HistoryFormat.Edn => new HistoryReader(_stream, _source, () => new EdnLineParser(Fields)).ReadAll(),
        HistoryFormat.JepsenLog => new HistoryReader(_stream, _source, () => new JepsenLogParser()).ReadAll(),
        _ => (_jsonLines = new HistoryReader(_stream, _source, () => new OperationParser(Fields))).ReadAll(),
    };
}
