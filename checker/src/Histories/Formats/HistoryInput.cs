using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories.Edn;

namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>A recorded history of any known format, packed with gzip or not, read as a stream.</summary>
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

    /// <summary>The history's own names for operations and fields; set it before anything is read.</summary>
    public Renames Renames
    {
        get;
        set => (field, Fields) = (value, new HistoryFields(value.Fields));
    } = new();

    /// <summary>The first few fields of operations that were ignored; known once everything has been read.</summary>
    public IReadOnlyList<string> IgnoredFields => Fields.Ignored;

    internal HistoryFields Fields { get; private set; } = new();

    /// <summary>Whether the lines count as the order of events, whatever their times and indexes say.</summary>
    public bool TrustsLineOrder { get; set; }

    /// <summary>Whether the lines were not in the order of events, and were sorted.</summary>
    public bool IsSorted { get; private set; }

    /// <summary>Watches the order of the lines; null if that is not needed.</summary>
    internal EventOrder? Order { get => TrustsLineOrder || IsSorted ? null : field; set; }

    /// <summary>Whether a nil that was read may stand for any value.</summary>
    public bool NilIsUnknown => _nilReads == NilReads.Unknown;

    /// <summary>Whether the operations are as the lines have them, so that these may be read by somebody else.</summary>
    internal bool IsPlain => Format == HistoryFormat.JsonLines && !NilIsUnknown && _independence == Independence.No
        && Renames.Operations.Count == 0 && !IsSorted;

    /// <summary>The text from its beginning, for who reads it himself instead of by <see cref="ReadAll"/>.</summary>
    internal Stream Stream => _stream;

    /// <summary>What errors call it.</summary>
    internal string Source => _source;

    /// <summary>Whether the last line broke off in the middle and was left out; known once everything has been read.</summary>
    public bool TornTail => _isTorn || (_jsonLines?.TornTail ?? false);

    /// <summary>How many completed reads of nil were taken for reads of unknown result.</summary>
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

    /// <param name="stream">The text; is closed with this.</param>
    /// <param name="source">What errors call it.</param>
    /// <param name="format">Its format.</param>
    /// <param name="nilReads">What a completed read of nil means.</param>
    /// <param name="independence">Whether values are pairs of a key and the value proper.</param>
    /// <exception cref="MalformedInputException">The text cannot be read.</exception>
    public static HistoryInput Read(
        Stream stream, string source, HistoryFormat format = HistoryFormat.Auto, NilReads nilReads = NilReads.AsFormat, Independence independence = Independence.Auto)
    {
        var beginning = new byte[FormatDetector.Foresight];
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

        var text = FormatDetector.WithoutMark(beginning.AsMemory(0, length));
        Stream rewound = new PrefixedStream(text, stream);
        format = format == HistoryFormat.Auto ? FormatDetector.Detect(text.Span) : format;
        if (format == HistoryFormat.Edn || (format == HistoryFormat.JsonLines && !FormatDetector.HasObjectALine(text.Span)))
            rewound = new FormLines(rewound, source, isEdn: format == HistoryFormat.Edn);
        return new HistoryInput(rewound, source, format, nilReads, independence);
    }

    /// <summary>Reads the operations one by one; once.</summary>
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

    /// <summary>After the order of the lines was refused: reads a file again, sorted in memory.</summary>
    /// <returns>False for any other error, and for a pipe.</returns>
    internal bool TryRestartSorted()
    {
        if (Order is not { IsBroken: true } || _reopen is null)
            return false;
        _stream.Dispose();
        (_stream, IsSorted, UnknownReads) = (_reopen(), true, 0);
        return true;
    }

    /// <summary>Tells that the last line broke off, if not <see cref="ReadAll"/> found out.</summary>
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
