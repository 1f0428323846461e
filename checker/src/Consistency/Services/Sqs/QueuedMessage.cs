using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Services.Sqs;

/// <summary>A message in a queue.</summary>
/// <param name="Body">Its text.</param>
/// <param name="Due">When its delay ends; without a delay, when it was sent.</param>
/// <param name="Receipt">
/// Its latest receipt; null if it was never received, and empty if no client saw the receipt.
/// </param>
/// <param name="HiddenUntil">When its visibility timeout ends, if it was received.</param>
internal sealed record QueuedMessage(
    string Body, TimeRange Due, string? Receipt = null, TimeRange HiddenUntil = default)
{
    /// <summary>The messages of a group, oldest first.</summary>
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

    /// <summary>A clock that goes back makes any message look delayed.</summary>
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
