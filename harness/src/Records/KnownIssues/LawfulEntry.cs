using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>
/// Handles <c>lawful-error</c> entries, which declare errors harmless. They are not bugs and need no id or link.
/// </summary>
internal static class LawfulEntry
{
    private const string Kind = "lawful-error";
    private const int IdDigits = 8;

    private static readonly JsonSerializerOptions Readable =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>
    /// Suggests a known-issue entry that declares an unrecognized error harmless. Returns null unless the cause is new
    /// and consists only of that error.
    /// </summary>
    public static string? Suggest(Cause cause) =>
        cause is { Known: null, Consequences.IsEmpty: true, First.Kind: MechanismCatalogue.KeepsFailing }
        && cause.First.Subject is { } pattern
            ? $$"""{"kind": "{{Kind}}", "error": {{Quote(pattern)}}, "means": {{Quote(cause.First.Means ?? "answer")}}}"""
            : null;

    /// <summary>
    /// Returns the suggested entry and an instruction, or no lines. Do not wrap them, so that they can be copied.
    /// </summary>
    public static IEnumerable<string> Advise(Cause cause) => Suggest(cause) is { } entry
        ? [$"If the error is harmless, add this entry to {KnownIssueFile.Name}:", entry]
        : [];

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

    private static string Quote(string text) => JsonSerializer.Serialize(text, Readable);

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
