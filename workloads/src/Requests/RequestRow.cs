using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>
/// One line of a request table or <c>repro</c> file: requests and their expected replies. See docs/requests.md.
/// </summary>
/// <param name="Table">Its protocol, variables and rules.</param>
/// <param name="Text">Its requests as they were written.</param>
/// <param name="Sides">
/// The requests of each connection. Several connections race, and their last replies form a list.
/// </param>
internal sealed record RequestRow(RequestTable Table, string Text, List<List<Request>> Sides)
{
    /// <summary>The fields of the patterns that stand for no reply.</summary>
    public const string NoAnswer = "no-answer", Exit = "exit";

    public string Protocol => Table.Protocol;

    /// <summary>The patterns of acceptable replies; empty if any success is acceptable.</summary>
    public List<string> Right { get; init; } = [];

    /// <summary>The patterns of the replies that show the bug.</summary>
    public List<string> Wrong { get; init; } = [];

    public bool MayFail { get; init; }

    /// <summary>Its place among the rows of a <c>repeat</c>, from 1.</summary>
    public int Turn { get; init; } = 1;

    /// <summary>Whether patterns must equal the whole normalized reply, rather than match selected fields.</summary>
    public bool IsExact { get; init; }

    public bool HalfCloses => Sides[0][0].HalfCloses;

    public string Expected => Right is [] or ["{}"]
        ? $"any {(Wrong is [] ? "" : "other ")}answer{(MayFail ? "" : " that is no error")}"
        : string.Join(" or ", Right);

    public static string Fill(string text, string space) =>
        Placeholders.Replace(text, name => name == "ns" ? space : null);

    /// <summary>
    /// Reduces a wrong reply to the checked fields, so that truncating it for display does not hide them.
    /// </summary>
    public JsonNode? Narrow(JsonNode? reply, string space) =>
        Right is [var only] && !IsExact && !ReplyPattern.HasError(reply)
            ? ReplyPattern.Narrow(ParsePattern(only, space), reply)
            : reply;

    /// <summary>Returns a copy of the row with its variables filled in.</summary>
    public RequestRow Draw(RequestDraw draw)
    {
        var sides = Sides.ConvertAll(side => side.ConvertAll(draw.Fill));
        var isSame = sides.SelectMany(side => side).SequenceEqual(Sides.SelectMany(side => side));
        return this with
        {
            Sides = sides,
            Text = isSame ? Text : RowWriter.Format(Protocol, sides),
            Right = Right.ConvertAll(draw.FillPattern),
            Wrong = Wrong.ConvertAll(draw.FillPattern),
        };
    }

    /// <summary>
    /// Checks a reply against the expected patterns. An unlisted error yields <c>Unknown</c>, since it may have any
    /// cause.
    /// </summary>
    public Verdict Check(JsonNode? reply, string space)
    {
        if (IsWrong(reply, space))
            return Verdict.Invalid;
        if (Right.Exists(pattern => Matches(pattern, reply, space)))
            return Verdict.Valid;
        if (!ReplyPattern.HasError(reply))
            return Right.Count == 0 ? Verdict.Valid : Verdict.Invalid;
        var isLostRace = Sides.Count > 1 && reply!.AsArray().All(ReplyPattern.HasError);
        return MayFail && Right.Count == 0 && !isLostRace ? Verdict.Valid : Verdict.Unknown;
    }

    /// <summary>Checks whether the row names this reply as the bug's.</summary>
    public bool IsWrong(JsonNode? reply, string space) => Wrong.Exists(pattern => Matches(pattern, reply, space));

    /// <summary>Checks whether the row names this reason for a missing reply as the bug's.</summary>
    public bool IsWrongLoss(string reason) => NamesText(NoAnswer, reason);

    /// <summary>Checks whether the row names this error of a node that has exited as the bug's.</summary>
    public bool IsWrongExit(string error) => NamesText(Exit, error);

    private bool NamesText(string name, string text) => Wrong.Exists(pattern =>
        (ReplyJson.Parse(pattern) as JsonObject)?[name] is { } part
        && text.Contains($"{part}", StringComparison.Ordinal));

    private bool Matches(string pattern, JsonNode? reply, string space) => IsExact
        ? JsonNode.DeepEquals(ParsePattern(pattern, Placeholders.ShownNamespace), reply)
        : ReplyPattern.Matches(ParsePattern(pattern, space), reply);

    private static JsonNode? ParsePattern(string pattern, string space) =>
        ReplyJson.Parse(Placeholders.Fill(new Request("", pattern), space, (_, _) => null).Arguments);
}
