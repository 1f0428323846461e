using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>A row of a table or a reproduction. See docs/requests.md.</summary>
/// <param name="Table">Its protocol, variables and rules.</param>
/// <param name="Text">Its requests as they were written.</param>
/// <param name="Sides">What each connection sends. Several race, and their last replies make a list.</param>
internal sealed record RequestRow(RequestTable Table, string Text, List<List<Request>> Sides)
{
    public string Protocol => Table.Protocol;

    /// <summary>The patterns of the right replies; empty if it only has to succeed.</summary>
    public List<string> Right { get; init; } = [];

    /// <summary>The pattern of the bug's reply.</summary>
    public string? Wrong { get; init; }

    public bool MayFail { get; init; }

    /// <summary>Whether the patterns are whole replies, masked as in a comparison.</summary>
    public bool IsExact { get; init; }

    public bool HalfCloses => Sides[0][0].HalfCloses;

    public string Expected => Right is [] or ["{}"]
        ? $"any {(Wrong is null ? "" : "other ")}answer{(MayFail ? "" : " that is no error")}"
        : string.Join(" or ", Right);

    public static string Fill(string text, string space) =>
        Placeholders.Replace(text, name => name == "ns" ? space : null);

    /// <summary>The part of a wrong reply that the row checks, so that a long one is not cut just there.</summary>
    public JsonNode? Narrow(JsonNode? reply, string space) =>
        Right is [var only] && !IsExact && !ReplyPattern.HasError(reply)
            ? ReplyPattern.Narrow(ParsePattern(only, space), reply)
            : reply;

    /// <summary>The row with values for its variables.</summary>
    public RequestRow Draw(RequestDraw draw)
    {
        var sides = Sides.ConvertAll(side => side.ConvertAll(draw.Fill));
        var isSame = sides.SelectMany(side => side).SequenceEqual(Sides.SelectMany(side => side));
        return this with
        {
            Sides = sides,
            Text = isSame ? Text : RowWriter.Format(Protocol, sides),
            Right = Right.ConvertAll(draw.FillPattern),
            Wrong = Wrong is null ? null : draw.FillPattern(Wrong),
        };
    }

    /// <summary>An error that the row does not name may have any reason, so it proves nothing either way.</summary>
    public Verdict Judge(JsonNode? reply, string space)
    {
        if (Wrong is not null && Matches(Wrong))
            return Verdict.Invalid;
        if (Right.Exists(Matches))
            return Verdict.Valid;
        if (!ReplyPattern.HasError(reply))
            return Right.Count == 0 ? Verdict.Valid : Verdict.Invalid;
        var isLostRace = Sides.Count > 1 && reply!.AsArray().All(ReplyPattern.HasError);
        return MayFail && Right.Count == 0 && !isLostRace ? Verdict.Valid : Verdict.Unknown;

        bool Matches(string pattern) => IsExact
            ? JsonNode.DeepEquals(ParsePattern(pattern, Placeholders.ShownNamespace), reply)
            : ReplyPattern.Matches(ParsePattern(pattern, space), reply);
    }

    /// <summary>Whether the row names this way of getting no answer as the bug's reply.</summary>
    public bool IsWrongLoss(string reason) =>
        Wrong is not null && ReplyJson.Parse(Wrong) is JsonObject wrong && wrong["no-answer"] is { } text
        && reason.Contains($"{text}", StringComparison.Ordinal);

    private static JsonNode? ParsePattern(string pattern, string space) =>
        ReplyJson.Parse(Placeholders.Fill(new Request("", pattern), space, (_, _) => null).Arguments);
}
