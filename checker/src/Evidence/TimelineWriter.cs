using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// Writes <c>timeline.jsonl</c> with one event per line, flushed to the operating system before each call returns.
/// Thread-safe.
/// </summary>
internal sealed class TimelineWriter(Stream stream) : IDisposable
{
    private readonly JsonLinesWriter<RunEvent> _lines = new(stream, RunEventJson.Write);

    public static TimelineWriter Create(string path) => new(JsonLinesWriter<RunEvent>.CreateFile(path));

    public void Append(RunEvent runEvent) => _lines.Append([runEvent]);

    public void Dispose() => _lines.Dispose();
}
