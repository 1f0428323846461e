using System.Globalization;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Sqs;

/// <summary>
/// Checks the message counts of GetQueueAttributes, which are exact in elastickv although SQS does not promise that.
/// </summary>
internal sealed class MessageCounts(SqsQueue queue, JsonObject attributes)
{
    private const int Visible = 1, Hidden = 2, Delayed = 4, AllStates = 7;
    private const string WrongState = "counts a message in the wrong state";

    private static readonly string[] Suffixes = ["", "NotVisible", "Delayed"];

    /// <summary>The reported visible, in-flight and delayed counts; null for one that the reply lacks.</summary>
    private readonly long?[] _counts = Array.ConvertAll(Suffixes, suffix =>
        attributes[$"ApproximateNumberOfMessages{suffix}"] is { } count
            ? int.Parse(count.Text(), CultureInfo.InvariantCulture)
            : (long?)null);

    /// <summary>
    /// Checks that the messages can be assigned to states so as to match the counts, by testing Hall's condition for
    /// every subset of states.
    /// </summary>
    public Transition Run(Rows rows, StepContext context)
    {
        if (!context.IsAnswered || (queue.IsPartitioned && Array.TrueForAll(_counts, count => count is null or 0)
            && context.IsEnabled(SqsDeviations.PartitionsUncounted)))
            return new Transition(rows);
        var messages = rows.Under(queue.GroupPrefix)
            .SelectMany(row => QueuedMessage.Read(row.Value))
            .Select(message => FindStates(message, context.Now))
            .ToList();
        for (var states = AllStates; states > 0; states--)
        {
            var counts = _counts.Where((_, bit) => (states & (1 << bit)) != 0).ToList();
            if (counts.Sum() > messages.Count(possible => (possible & states) != 0))
                return Transition.Breaks(states == AllStates ? "counts too many messages" : WrongState);
            if (!counts.Contains(null) && counts.Sum() < messages.Count(possible => (possible & ~states) == 0))
                return Transition.Breaks(_counts.Sum() < messages.Count ? "counts too few messages" : WrongState);
        }

        return new Transition(rows);
    }

    /// <summary>
    /// Returns a bit mask of a message's possible states. Delayed is included only if the reply counts it, the queue
    /// uses delays, or a clock was changed.
    /// </summary>
    private int FindStates(QueuedMessage message, TimeRange now) =>
        (message.MayBeVisible(now) ? Visible : 0)
        | (message.MayBeHidden(now) ? Hidden : 0)
        | (message.MayBeDelayed(now) && (_counts[^1] is not null || queue.HasDelays || now == TimeRange.Any)
            ? Delayed
            : 0);
}
