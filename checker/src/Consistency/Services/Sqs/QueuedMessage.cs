using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Sqs;

/// <summary>An SQS message with its delay and visibility state.</summary>
/// <param name="Due">When its delay ends; without a delay, when it was sent.</param>
/// <param name="Receipt">
/// Its latest receipt; null if it was never received, and empty if no client saw the receipt.
/// </param>
/// <param name="HiddenUntil">When its visibility timeout ends, if it was received.</param>
internal sealed record QueuedMessage(
    string Body, TimeRange Due, string? Receipt = null, TimeRange HiddenUntil = default)
{
    /// <summary>Decodes a message group's row into its messages, oldest first.</summary>
    public static List<QueuedMessage> Read(OperationValue row) =>
    [
        .. (row.Items ?? []).Select(message => new QueuedMessage(
            message[0].Text!,
            new TimeRange(message[4].Integer!.Value, message[5].Integer!.Value),
            message[1].Text,
            new TimeRange(message[2].Integer!.Value, message[3].Integer!.Value))),
    ];

    public static OperationValue Write(IEnumerable<QueuedMessage> messages) =>
        messages.Select(message => message.Write()).ToArray() is [_, ..] row
            ? OperationValue.Of(row)
            : OperationValue.Nil;

    public bool MayBeVisible(TimeRange now) => now.Latest >= (Receipt is null ? Due : HiddenUntil).Earliest;

    /// <summary>
    /// Checks whether the server time may be before the message's due time. A backward clock jump can cause that for
    /// any message.
    /// </summary>
    public bool MayBeDelayed(TimeRange now) => now.Earliest <= Due.Latest;

    public bool MayBeHidden(TimeRange now) => Receipt is not null && now.Earliest <= HiddenUntil.Latest;

    private OperationValue Write() => OperationValue.Of(
        OperationValue.Of(Body),
        Receipt is null ? OperationValue.Nil : OperationValue.Of(Receipt),
        HiddenUntil.Earliest,
        HiddenUntil.Latest,
        Due.Earliest,
        Due.Latest);
}
