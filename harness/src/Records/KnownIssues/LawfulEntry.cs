using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Explanations;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>
/// Handles <c>lawful-error</c> entries, which declare errors harmless. They are not bugs and need no id or link.
/// </summary>
internal static class LawfulEntry
{
    private const string Kind = "lawful-error";
    private const int IdDigits = 8;

    public static bool Is(KnownIssue issue) =>
        issue is { Explanations.IsEmpty: false, Avoid: null, Lacks.IsEmpty: true }
        && issue.Breaks.IsEmpty
        && issue.Explanations.All(explanation => explanation is LawfulErrorExplanation);

    /// <summary>
    /// Expands shorthand <c>lawful-error</c> entries, which declare an error message acceptable, into full known issues
    /// in place.
    /// </summary>
    public static void CompleteAll(JsonNode? entries)
    {
        foreach (var entry in ListItems(entries).OfType<JsonObject>())
        {
            if (HasKind(entry) && !entry.ContainsKey("explains"))
                entry["explains"] = new JsonArray(TakeExplanation(entry));
            if (ListItems(entry["explains"]) is not [_, ..] explanations || !explanations.TrueForAll(HasKind))
                continue;
            var hash = SHA256.HashData(Encoding.UTF8.GetBytes(entry["explains"]!.ToJsonString()));
            entry["id"] ??= $"{Kind}-{Convert.ToHexStringLower(hash)[..IdDigits]}";
            entry["link"] ??= "";
        }
    }

    private static JsonObject TakeExplanation(JsonObject entry)
    {
        var fields = entry.Where(field => field.Key is not ("id" or "link" or "summary")).ToList();
        foreach (var field in fields)
            entry.Remove(field.Key);
        return new JsonObject(fields);
    }

    private static bool HasKind(JsonNode? node) => node is JsonObject fields && $"{fields["kind"]}" == Kind;

    private static List<JsonNode?> ListItems(JsonNode? node) => node is JsonArray list ? [.. list] : [node];
}
