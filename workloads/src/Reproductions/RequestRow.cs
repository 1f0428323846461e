using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>A line of a <see cref="RequestFile"/>.</summary>
/// <param name="Protocol">One of <see cref="RequestTable.Protocols"/>.</param>
/// <param name="Text">Its requests as they were written.</param>
/// <param name="Sides">What each connection sends. Several race, and their last replies make a list.</param>
internal sealed record RequestRow(string Protocol, string Text, List<List<Request>> Sides)
{
    /// <summary>The patterns of the right replies; empty if it only has to succeed.</summary>
    public List<string> Right { get; init; } = [];

    /// <summary>The pattern of the bug's reply.</summary>
    public string? Wrong { get; init; }

    public bool MayFail { get; init; }

    /// <summary>Whether the client closes its sending side at once, which cancels the request in a Go server.</summary>
    public bool HalfCloses { get; init; }

    public string Expected => Right is [] or ["{}"]
        ? $"any {(Wrong is null ? "" : "other ")}answer{(MayFail ? "" : " that is no error")}"
        : string.Join(" or ", Right);

    public static string Fill(string text, string space) =>
        Placeholders.Replace(text, name => name == "ns" ? space : null);

    /// <summary>The part of a wrong reply that the row checks, so that a long one is not cut just there.</summary>
    public JsonNode? Narrow(JsonNode? reply, string space) => Right is [var only] && !ReplyPattern.HasError(reply)
        ? ReplyPattern.Narrow(ReplyJson.Parse(Fill(only, space)), reply)
        : reply;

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

        bool Matches(string pattern) => ReplyPattern.Matches(ReplyJson.Parse(Fill(pattern, space)), reply);
    }
}
