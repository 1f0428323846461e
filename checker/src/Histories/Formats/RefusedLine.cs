using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>Reparses a block to find the line number of an event that the history rejected.</summary>
/// <param name="batch">An empty batch.</param>
/// <param name="events">The number of events before the rejected one.</param>
internal sealed class RefusedLine(ILineBatch batch, int events, FormatException reason) : ILineParser<Operation>
{
    public Operation? Parse(ReadOnlySpan<byte> line)
    {
        batch.Parse(line);
        return batch.Count > events ? throw reason : null;
    }
}
