using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>
/// Parses blocks of history lines in parallel, and delivers their events in file order on the calling thread.
/// </summary>
/// <param name="input">The history, which is left open.</param>
/// <param name="createBatch">Creates a block parser. Each may intern names and values separately.</param>
internal sealed class BatchIntake(HistoryInput input, Func<ILineBatch> createBatch)
{
    /// <summary>The maximum number of parser threads. With more, the single consumer is the bottleneck.</summary>
    private const int MaxThreads = 4;

    private static readonly int BlocksAtOnce = Math.Min(Environment.ProcessorCount, MaxThreads) + 1;

    private readonly LineBlockReader _blocks = new(input.Stream, input.Source);
    private readonly Queue<Task<ParsedBatch>> _pending = new();
    private readonly Stack<ILineBatch> _idle = new();
    private bool _atEnd;
    private long _line;

    /// <param name="afterBlock">Called after each block of lines. May throw to abort.</param>
    /// <exception cref="MalformedInputException">The file cannot be read or has a malformed line.</exception>
    public void Read(Action afterBlock)
    {
        while (Next() is { } block)
        {
            Take(block);
            afterBlock();
        }
    }

    private ParsedBatch? Next()
    {
        while (!_atEnd && _pending.Count < BlocksAtOnce)
        {
            var block = _blocks.Read();
            _atEnd = block.IsLast;
            var batch = _idle.TryPop(out var idle) ? idle : createBatch();

            // A small file is not worth a thread.
            _pending.Enqueue(_atEnd && _pending.Count == 0 ? Task.FromResult(ParseBlock(block, batch)) : Task.Run(() => ParseBlock(block, batch)));
        }

        return _pending.TryDequeue(out var next) ? next.GetAwaiter().GetResult() : null;
    }

    private static ParsedBatch ParseBlock(LineBlock block, ILineBatch batch) => new(block, batch, ParsedBlock<Operation>.Parse(block, batch));

    private void Take(ParsedBatch block)
    {
        var parsed = block.Parsed;
        try
        {
            block.Batch.DeliverAll();
        }
        catch (FormatException refusal)
        {
            parsed = ParsedBlock<Operation>.Parse(block.Lines, new RefusedLine(createBatch(), block.Batch.Delivered, refusal));
        }

        block.Lines.Return();
        _idle.Push(block.Batch);
        _line += parsed.Lines;
        if (parsed.IsTorn)
            input.MarkTorn();
        if (parsed.Error is { } reason)
            throw new MalformedInputException(input.Source, _line, reason, parsed.Cause);
    }

    private sealed record ParsedBatch(LineBlock Lines, ILineBatch Batch, ParsedBlock<Operation> Parsed);
}
