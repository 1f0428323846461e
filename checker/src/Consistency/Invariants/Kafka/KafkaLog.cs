using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants.Kafka;

/// <summary>What is known of one log: which message stood at which offset, who sent it, and who polled it. Offsets may have gaps.</summary>
internal sealed class KafkaLog(OperationValue key)
{
    private readonly SortedDictionary<long, KafkaMessage> _byOffset = [];
    private readonly Dictionary<OperationValue, KafkaMessage> _places = [];
    private readonly Dictionary<int, KafkaMessage> _lastOfCall = [];
    private KafkaMessage? _last;
    private long[]? _offsets;

    public OperationValue Key => key;

    /// <summary>Each message that somebody tried to send, with the attempt.</summary>
    public Dictionary<OperationValue, KafkaMessage> Sent { get; } = [];

    /// <summary>The messages that were sent more than once, so that their sender is not known.</summary>
    public HashSet<OperationValue> Resent { get; } = [];

    /// <summary>Each message that was polled, with the first call that did.</summary>
    public Dictionary<OperationValue, KafkaMessage> Polled { get; } = [];

    /// <summary>Takes a message at its offset. Returns one that contradicts it: another at the same offset, or the same at another.</summary>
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

    /// <summary>Takes note of a message that a call polled.</summary>
    public void Poll(in KafkaMessage message)
    {
        Polled.TryAdd(message.Value, message);
        if (_last is not { } last || message.Offset > last.Offset)
            _last = message;
        if (!_lastOfCall.TryGetValue(message.Call, out var own) || message.Offset > own.Offset)
            _lastOfCall[message.Call] = message;
    }

    /// <summary>A message that was polled though it stands behind another; by the call that sent that, if it did.</summary>
    public KafkaMessage? PolledBehind(in KafkaMessage sent)
    {
        if (_lastOfCall.TryGetValue(sent.Call, out var own) && own.Offset > sent.Offset)
            return own;
        return _last is { } last && last.Offset > sent.Offset ? last : null;
    }

    /// <summary>What is known to stand between two places, if there is something. Asked for once everything is placed.</summary>
    public KafkaMessage? FirstBetween(long earlier, long later)
    {
        _offsets ??= [.. _byOffset.Keys];
        var next = Array.BinarySearch(_offsets, earlier + 1);
        next = next < 0 ? ~next : next;
        return next < _offsets.Length && _offsets[next] < later ? _byOffset[_offsets[next]] : null;
    }
}
