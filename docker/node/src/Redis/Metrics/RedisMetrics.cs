using System.Collections.Frozen;
using Elastickv.Node.Redis.Commands;

namespace Elastickv.Node.Redis.Metrics;

/// <summary>Thread-safe counters of Redis requests, errors and read paths (spec §12.6).</summary>
public sealed class RedisMetrics(TimeProvider time)
{
    private readonly FrozenDictionary<CommandSpec, CommandCounters> _commands =
        CommandTable.All.ToFrozenDictionary(spec => spec, _ => new CommandCounters());

    private long _otherErrors;
    private long _unsupported;
    private long _leaseReads;
    private long _fencedReads;

    /// <summary>Error replies to transactions, connection commands and unknown commands.</summary>
    public long OtherErrors => Interlocked.Read(ref _otherErrors);

    public long Unsupported => Interlocked.Read(ref _unsupported);

    /// <summary>Reads that needed no fence because this node held a lease; pipelined ones that arrived together count once.</summary>
    public long LeaseReads => Interlocked.Read(ref _leaseReads);

    /// <summary>Reads confirmed by ReadIndex; pipelined ones that arrived together count once.</summary>
    public long FencedReads => Interlocked.Read(ref _fencedReads);

    /// <summary>The counters by uppercase command name.</summary>
    public IEnumerable<KeyValuePair<string, CommandCounters>> Commands =>
        _commands.Select(entry => KeyValuePair.Create(entry.Key.Name.ToUpperInvariant(), entry.Value)).OrderBy(entry => entry.Key, StringComparer.Ordinal);

    /// <summary>Returns the start timestamp to pass to <see cref="Count"/>.</summary>
    public long Begin() => time.GetTimestamp();

    /// <summary>Returns the total time spent on all requests for a command.</summary>
    public TimeSpan Duration(CommandCounters counters) => time.GetElapsedTime(0, counters.Timestamps);

    /// <summary>Records a completed command and its duration.</summary>
    /// <param name="begun">The timestamp from <see cref="Begin"/>.</param>
    public void Count(CommandSpec spec, long begun, bool isError) => _commands[spec].Add(time.GetTimestamp() - begun, isError);

    public void CountOtherError() => Interlocked.Increment(ref _otherErrors);

    public void CountUnsupported() => Interlocked.Increment(ref _unsupported);

    public void CountLeaseRead() => Interlocked.Increment(ref _leaseReads);

    public void CountFencedReads(int count) => Interlocked.Add(ref _fencedReads, count);
}
