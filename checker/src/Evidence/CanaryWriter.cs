using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// Writes <c>canaries.jsonl</c> with one canary per line, flushed to the operating system before each call returns.
/// Thread-safe.
/// </summary>
internal sealed class CanaryWriter(Stream stream) : IDisposable
{
    private readonly JsonLinesWriter<Canary> _lines = new(stream, CanaryJson.Write);

    public void Append(ReadOnlySpan<Canary> canaries) => _lines.Append(canaries);

    public void Dispose() => _lines.Dispose();
}
