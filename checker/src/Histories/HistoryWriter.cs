using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// Writes <c>history.jsonl</c> with one operation per line, flushed to the operating system before each call returns.
/// Thread-safe; lines appear in call order.
/// </summary>
internal sealed class HistoryWriter(Stream stream) : IDisposable
{
    private readonly JsonLinesWriter<Operation> _lines = new(stream, OperationJson.Write);

    public static HistoryWriter Create(string path) => new(JsonLinesWriter<Operation>.CreateFile(path));

    public void Append(Operation operation) => _lines.Append([operation]);

    /// <summary>Appends several operations in one write.</summary>
    public void Append(ReadOnlySpan<Operation> operations) => _lines.Append(operations);

    public void Dispose() => _lines.Dispose();
}
