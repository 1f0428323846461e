using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants.Kafka;

/// <summary>
/// Checks Kafka-style logs (Jepsen's kafka) for inconsistent offsets, duplicates, aborted or uncommitted reads, lost
/// writes, non-monotonic sends and polls, and skipping polls. Poll order is not checked if consumers subscribe, because
/// they can be rebalanced at any time.
/// </summary>
internal sealed class KafkaLogs : IInvariant
{
    /// <summary>
    /// The kinds of violation that hold whatever the rest of the history contains, so that their proofs can be
    /// minimized, possibly to one call.
    /// </summary>
    public static readonly IReadOnlyCollection<string> MinimizableKinds =
        [HistoryKinds.InconsistentOffsets, HistoryKinds.Duplicate];

    private readonly Dictionary<OperationValue, KafkaLog> _logs = [];

    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        for (var i = 0; i < table.Count; i++)
            AddSent(table, i, observations);
        for (var i = 0; i < table.Count; i++)
            AddPolled(table, i, observations);
        cancellationToken.ThrowIfCancellationRequested();
        foreach (var log in _logs.Values)
            CheckLosses(log, table, observations);
        CheckOrders(table, observations, cancellationToken);
    }

    private void AddSent(CallTable table, int number, Observations observations)
    {
        var call = table[number];
        if (!KafkaSteps.IsMessaging(call))
        {
            if (call.Function is not (FunctionName.Assign or FunctionName.Subscribe or "crash" or "debug-topic-partitions"))
                observations.Unprovable(call.Key, HistoryKinds.NotInModel,
                    $"the kafka model does not support the operation {CallText.Of(call)}.");
            return;
        }

        if (!KafkaSteps.AreWellFormed(call))
        {
            observations.Unprovable(call.Key, HistoryKinds.NotInModel,
                $"{CallText.Of(call)} has steps other than [send k v] and [poll].");
            return;
        }

        foreach (var message in KafkaSteps.Sent(number, call))
        {
            if (!LogOf(message.Key).Sent.TryAdd(message.Value, message))
                LogOf(message.Key).Resent.Add(message.Value);
            Place(message, table, observations);
        }
    }

    private void AddPolled(CallTable table, int number, Observations observations)
    {
        var call = table[number];
        if (!call.IsOk || !KafkaSteps.IsMessaging(call) || !KafkaSteps.AreWellFormed(call))
            return;
        foreach (var message in KafkaSteps.Polled(number, call))
        {
            observations.Reads++;
            var log = LogOf(message.Key);
            log.Poll(message);
            Place(message, table, observations);
            CheckSource(log, message, call, table, observations);
        }
    }

    private void Place(in KafkaMessage message, CallTable table, Observations observations)
    {
        if (LogOf(message.Key).Place(message) is not { } other)
            return;
        var (one, two) = (table[other.Call], table[message.Call]);
        if (other.Value == message.Value && LogOf(message.Key).Resent.Contains(message.Value))
            ReportResent(message, observations);
        else if (other.Value == message.Value)
            observations.Violation(HistoryKinds.Duplicate,
                $"duplicate message: {CallText.InFull(message.Value)} is in log {CallText.InFull(message.Key)} at "
                    + $"offset {other.Offset} (#{one.Index}) and at offset {message.Offset} (#{two.Index}).",
                one, two);
        else
            observations.Violation(HistoryKinds.InconsistentOffsets,
                $"Log {CallText.InFull(message.Key)} has two messages at offset {message.Offset}: "
                    + $"{CallText.InFull(other.Value)} (#{one.Index}) and {CallText.InFull(message.Value)} "
                    + $"(#{two.Index}).",
                one, two);
    }

    private static void ReportResent(in KafkaMessage message, Observations observations) => observations.Inconclusive(
        HistoryKinds.WrittenTwice, $"{CallText.OfValue(message.Value)} was sent more than once to log {CallText.OfValue(message.Key)}.");

    private static void CheckSource(KafkaLog log, in KafkaMessage message, in Call poll, CallTable table, Observations observations)
    {
        if (!log.Sent.TryGetValue(message.Value, out var sent))
            observations.Violation(
                HistoryKinds.GarbageRead,
                $"#{poll.Index} polled {CallText.InFull(message.Value)} from log {CallText.InFull(log.Key)}, but it "
                    + "was never sent.",
                poll);
        else if (log.Resent.Contains(message.Value))
            ReportResent(message, observations);
        else if (sent.Call == message.Call)
            observations.Violation(HistoryKinds.PrecommittedRead,
                $"#{poll.Index} polled {CallText.InFull(message.Value)} from log {CallText.InFull(log.Key)}, its own "
                    + "uncommitted message.", poll);
        else if (table[sent.Call] is { Outcome: OperationType.Fail } failed)
            observations.Violation(HistoryKinds.G1a,
                $"#{poll.Index} polled {CallText.InFull(message.Value)} from log {CallText.InFull(log.Key)}, but "
                    + $"#{failed.Index}, which sent it, failed.",
                failed, poll);
        else if (table[sent.Call] is var later && poll.Precedes(later))
            observations.Violation(HistoryKinds.FutureRead,
                $"#{poll.Index} polled {CallText.InFull(message.Value)} from log {CallText.InFull(log.Key)} before "
                    + $"#{later.Index} began to send it.",
                poll, later);
    }

    /// <summary>
    /// Reports each acknowledged but unpolled message: as lost if a higher offset was polled, otherwise as
    /// inconclusive.
    /// </summary>
    private static void CheckLosses(KafkaLog log, CallTable table, Observations observations)
    {
        foreach (var (value, sent) in log.Sent)
        {
            if (!table[sent.Call].IsOk || log.Polled.ContainsKey(value))
                continue;
            observations.Count("unseen");
            if (log.PolledAfter(sent) is { } polled)
            {
                var (writer, reader) = (table[sent.Call], table[polled.Call]);
                observations.Violation(
                    HistoryKinds.LostWrite,
                        $"{CallText.InFull(value)} is lost: #{writer.Index} sent it to log {CallText.InFull(log.Key)} "
                            + $"at offset {sent.Offset} and it was never polled, but #{reader.Index} polled the later "
                            + $"message {CallText.InFull(polled.Value)} at offset {polled.Offset}.",
                        writer, reader);
            }
            else
            {
                observations.Inconclusive(HistoryKinds.Unseen,
                    $"{CallText.InFull(value)} was sent to log {CallText.InFull(log.Key)} by #{table[sent.Call].Index} "
                        + "and never polled: have the consumers poll every message at the end of the test.");
            }
        }
    }

    private void CheckOrders(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        var isSubscribed = table.Any(call => call.Function is FunctionName.Subscribe);
        var senders = new Dictionary<int, KafkaOrder>();
        var consumers = new Dictionary<int, KafkaOrder>();
        for (var i = 0; i < table.Count; i++)
        {
            var call = table[i];
            cancellationToken.ThrowIfCancellationRequested();
            if (call.Function is FunctionName.Assign or FunctionName.Subscribe)
                OrderOf(consumers, call.Process, "polled").Forget();
            if (!call.IsOk || !KafkaSteps.IsMessaging(call) || !KafkaSteps.AreWellFormed(call))
                continue;
            OrderOf(senders, call.Process, "sent").Follow(KafkaSteps.Sent(i, call), table, observations);
            if (!isSubscribed)
                OrderOf(consumers, call.Process, "polled").Follow(KafkaSteps.Polled(i, call), table, observations);
        }
    }

    private KafkaOrder OrderOf(Dictionary<int, KafkaOrder> orders, int process, string verb)
    {
        if (!orders.TryGetValue(process, out var order))
            orders.Add(process, order = new KafkaOrder(_logs, verb, findsSkips: verb is "polled"));
        return order;
    }

    private KafkaLog LogOf(OperationValue key)
    {
        if (!_logs.TryGetValue(key, out var log))
            _logs.Add(key, log = new KafkaLog(key));
        return log;
    }
}
