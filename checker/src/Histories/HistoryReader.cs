using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// Reads <c>history.jsonl</c>, even while it is being written or after a crash truncated its last line.
/// </summary>
internal sealed class HistoryReader
{
    private readonly JsonLinesReader<Operation> _lines;
    private long _position;

    /// <param name="stream">The input, which is left open.</param>
    /// <param name="source">The name used in error messages.</param>
    public HistoryReader(Stream stream, string source)
        : this(stream, source, () => new OperationParser())
    {
    }

    internal HistoryReader(Stream stream, string source, Func<ILineParser<Operation>> createParser) => _lines = new(stream, source, createParser);

    /// <summary>Whether a truncated last line was skipped. Valid once reading has finished.</summary>
    public bool TornTail => _lines.TornTail;

    /// <exception cref="MalformedInputException">A line is not an operation, or the file cannot be read.</exception>
    public static RecordedHistory ReadFile(string path)
    {
        using var stream = InputFile.Open(path);
        var reader = new HistoryReader(stream, path);
        var history = new History(reader.ReadAll().ToList());
        return new RecordedHistory(history, reader.TornTail);
    }

    /// <summary>Streams the operations, numbering those that have no index.</summary>
    /// <exception cref="MalformedInputException">A line is not an operation.</exception>
    public IEnumerable<Operation> ReadAll()
    {
        foreach (var operation in _lines.ReadAll())
        {
            yield return operation.Index == Operation.Unnumbered ? operation with { Index = _position } : operation;
            _position++;
        }
    }
}
