using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>The request that a checker found wrong, with its reply, as a report shows it.</summary>
/// <param name="Number">Its place in the operation, from 1.</param>
/// <param name="Count">The number of requests in the operation.</param>
/// <param name="Request">All of it: a line for <c>redis-cli</c>, or the name of an API call and its JSON.</param>
/// <param name="Expected">The correct reply, if the finding's message has only a part of it.</param>
internal sealed record OperationQuote(int Number, int Count, string Request, string Reply, string? Expected)
{
    private const int MaxReply = 10_000;

    /// <summary>The index of its operation in the report's list.</summary>
    public int Call { get; init; }

    /// <summary>Returns null if the operation has no such request, as after an edit of the history.</summary>
    public static OperationQuote? Create(OperationValue operation, WrongRequest wrong) =>
        operation.Items is { } steps && steps.ElementAtOrDefault(wrong.Position).Items is [_, .., var reply] words
            ? new(
                wrong.Position + 1,
                steps.Length,
                Format(words[..^1]),
                TextLayout.Shorten(CallText.InFull(reply), MaxReply),
                wrong.Expected)
            : null;

    /// <summary>The suite sends Redis commands in capitals, whereas an API call has a name such as PutItem.</summary>
    private static string Format(ImmutableArray<OperationValue> words) =>
        words is [{ Text: { } name }, { Text: ['{', ..] json }] && name.Any(char.IsLower)
            ? PrintableText.Of($"{name} {json}")
            : RedisQuoting.Format(words.Select(word => word.ToString()));
}
