using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>The request that a checker found wrong, with its reply, as a report shows it.</summary>
/// <param name="Number">Its place in the operation, from 1.</param>
/// <param name="Count">The number of requests in the operation.</param>
/// <param name="Expected">The correct reply, if the finding's message has only a part of it.</param>
internal sealed record OperationQuote(int Number, int Count, string Request, string Reply, string? Expected)
{
    private const int MaxRequest = 400, MaxReply = 10_000;

    /// <summary>The index of its operation in the report's list.</summary>
    public int Call { get; init; }

    /// <summary>Returns null if the operation has no such request, as after an edit of the history.</summary>
    public static OperationQuote? Create(OperationValue operation, WrongRequest wrong) =>
        operation.Items is { } steps && steps.ElementAtOrDefault(wrong.Position).Items is [_, .., var reply] words
            ? new(
                wrong.Position + 1,
                steps.Length,
                TextLayout.Clip(string.Join(' ', words[..^1]), MaxRequest),
                TextLayout.Shorten(CallText.InFull(reply), MaxReply),
                wrong.Expected)
            : null;
}
