using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>
/// Feeds history lines in order to one stateful parser, for formats in which a line depends on earlier ones.
/// </summary>
internal static class LineIntake
{
    /// <param name="input">The history, which is left open.</param>
    /// <param name="parser">Runs on the calling thread.</param>
    /// <param name="afterBlock">Called after each block of lines. May throw to abort.</param>
    /// <exception cref="MalformedInputException">The file cannot be read or has a malformed line.</exception>
    public static void Read(HistoryInput input, ILineParser<Operation> parser, Action afterBlock)
    {
        var blocks = new LineBlockReader(input.Stream, input.Source);
        var line = 0L;
        LineBlock? block = blocks.Read();
        while (block is { } current)
        {
            // Read and decompress the next block while parsing this one.
            var next = current.IsLast ? null : Task.Run(blocks.Read);
            var parsed = ParsedBlock<Operation>.Parse(current, parser);
            current.Return();
            block = next?.GetAwaiter().GetResult();
            line += parsed.Lines;
            if (parsed.IsTorn)
                input.MarkTorn();
            if (parsed.Error is { } reason)
                throw new MalformedInputException(input.Source, line, reason, parsed.Cause);
            afterBlock();
        }
    }
}
