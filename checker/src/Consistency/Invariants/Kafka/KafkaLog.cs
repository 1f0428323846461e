using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants.Kafka;

/// <summary>
/// The observed contents of one log: the message at each offset, and the calls that sent and polled it. Offsets may
/// have gaps.
/// </summary>
internal sealed class KafkaLog(OperationValue key)
{
    private readonly SortedDictionary<long, KafkaMessage> _byOffset = [];
    private readonly Dictionary<OperationValue, KafkaMessage> _places = [];
    private readonly Dictionary<int, KafkaMessage> _lastOfCall = [];
    private KafkaMessage? _last;
    private long[]? _offsets;

    public OperationValue Key => key;

    /// <summary>The first send attempt of each message, by value.</summary>
    public Dictionary<OperationValue, KafkaMessage> Sent { get; } = [];

    /// <summary>The messages that were sent more than once, so that their sender is not known.</summary>
    public HashSet<OperationValue> Resent { get; } = [];

    /// <summary>The first poll of each message, by value.</summary>
    public Dictionary<OperationValue, KafkaMessage> Polled { get; } = [];

    /// <summary>
    /// Records a message at its offset. Returns any conflicting record: another message at that offset, or this message
    /// at another.
    /// </summary>
    public KafkaMessage? Place(in KafkaMessage message)
    {
        if (message.Offset is not { } offset)
            return null;
        if (_byOffset.TryGetValue(offset, out var there) && there.Value != message.Value)
            return there;
        _byOffset.TryAdd(offset, message);
        if (_places.TryGetValue(message.Value, out var before) && before.Offset != offset)
            return before;
        _places.TryAdd(message.Value, message);
        return null;
    }

    public void Poll(in KafkaMessage message)
    {
        Polled.TryAdd(message.Value, message);
        if (_last is not { } last || message.Offset > last.Offset)
            _last = message;
        if (!_lastOfCall.TryGetValue(message.Call, out var own) || message.Offset > own.Offset)
            _lastOfCall[message.Call] = message;
    }

    /// <summary>
    /// Returns a polled message with a higher offset than <c>sent</c>, preferably one polled by the sending call, or
    /// null.
    /// </summary>
    public KafkaMessage? PolledAfter(in KafkaMessage sent)
    {
        if (_lastOfCall.TryGetValue(sent.Call, out var own) && own.Offset > sent.Offset)
            return own;
        return _last is { } last && last.Offset > sent.Offset ? last : null;
    }

    /// <summary>
    /// Returns the first known message strictly between two offsets, or null. Call it only after all messages are
    /// recorded.
    /// </summary>
    public KafkaMessage? FirstBetween(long earlier, long later)
    {
        _offsets ??= [.. _byOffset.Keys];
        var next = Array.BinarySearch(_offsets, earlier + 1);
        next = next < 0 ? ~next : next;
        return next < _offsets.Length && _offsets[next] < later ? _byOffset[_offsets[next]] : null;
    }
}
