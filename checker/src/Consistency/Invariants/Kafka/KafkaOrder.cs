using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants.Kafka;

/// <summary>Tracks the offsets that one process sent or polled, and reports non-monotonic or skipped offsets.</summary>
/// <param name="logs">The logs, complete.</param>
/// <param name="verb">What the process did: sent or polled.</param>
/// <param name="findsSkips">Whether skipping a message is a violation.</param>
internal sealed class KafkaOrder(Dictionary<OperationValue, KafkaLog> logs, string verb, bool findsSkips)
{
    private readonly Dictionary<OperationValue, KafkaMessage> _last = [];

    /// <summary>
    /// Resets the process's last offsets, because it was reassigned or may have moved to another offset.
    /// </summary>
    public void Forget() => _last.Clear();

    public void Follow(IEnumerable<KafkaMessage> messages, CallTable table, Observations observations)
    {
        foreach (var message in messages)
        {
            if (_last.TryGetValue(message.Key, out var last) && last.Offset is { } before && message.Offset is { } now)
                Compare(logs[message.Key], (last, before), (message, now), table, observations);
            _last[message.Key] = message;
        }
    }

    private void Compare(KafkaLog log, (KafkaMessage Message, long Offset) last, (KafkaMessage Message, long Offset) next, CallTable table, Observations observations)
    {
        var (one, other) = (table[last.Message.Call], table[next.Message.Call]);
        var scope = last.Message.Call == next.Message.Call ? "int-" : "";
        var action = verb is "polled" ? FunctionName.Poll : FunctionName.Send;
        if (next.Offset <= last.Offset)
        {
            observations.Violation(
                $"{scope}nonmonotonic-{action}",
                $"process {other.Process} {verb} {CallText.InFull(next.Message.Value)} of log "
                    + $"{CallText.InFull(log.Key)} after {CallText.InFull(last.Message.Value)}, which has a higher "
                    + $"offset (#{one.Index}, #{other.Index}).",
                one,
                other);
        }
        else if (findsSkips && (Between(last, next, table) ?? log.FirstBetween(last.Offset, next.Offset)) is { } skipped)
        {
            observations.Violation(
                $"{scope}{action}-skip",
                $"process {other.Process} {verb} {CallText.InFull(next.Message.Value)} of log "
                    + $"{CallText.InFull(log.Key)} right after {CallText.InFull(last.Message.Value)} and skipped "
                    + $"{CallText.InFull(skipped.Value)} (#{one.Index}, #{other.Index}).",
                table[skipped.Call],
                one,
                other);
        }
    }

    /// <summary>
    /// Finds a skipped message that the call of <c>last</c> or <c>next</c> itself sent or polled, or null. Such a
    /// message proves the skip without a third call.
    /// </summary>
    private static KafkaMessage? Between((KafkaMessage Message, long Offset) last, (KafkaMessage Message, long Offset) next, CallTable table)
    {
        foreach (var call in new[] { last.Message.Call, next.Message.Call })
        {
            foreach (var message in KafkaSteps.Sent(call, table[call]).Concat(KafkaSteps.Polled(call, table[call])))
            {
                if (message.Key == last.Message.Key && message.Offset > last.Offset && message.Offset < next.Offset)
                    return message;
            }
        }

        return null;
    }
}
