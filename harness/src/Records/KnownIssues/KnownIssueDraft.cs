using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Drafts entries of a known-issues file from the causes of a run.</summary>
internal static class KnownIssueDraft
{
    private const int IdDigits = 6;

    private static readonly JsonSerializerOptions Options = new()
    {
        WriteIndented = true,
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping
    };

    /// <summary>Drafts one entry that covers all occurrences of a bug, named after the first.</summary>
    /// <param name="occurrences">The occurrences, each with a signature.</param>
    /// <param name="scenario">The scenario that shows it, if there is one.</param>
    /// <param name="boundsOf">How the findings with a signature are limited.</param>
    public static JsonObject Create(
        IReadOnlyList<CauseOccurrence> occurrences, string? scenario, Func<string, DraftBounds> boundsOf)
    {
        var cause = occurrences[0].Cause;
        var signatures = List(occurrences.Select(one => one.Cause.Signature!));
        var dropped = List(occurrences.Where(one => !one.Cause.InFlight.IsEmpty).SelectMany(one => one.Timeline)
            .Select(happened => happened.Data).OfType<RequestDropped>().Select(request => request.Command));
        var entry = new JsonObject
        {
            ["id"] = NameEntry(cause),
            ["link"] = "",
            ["summary"] = cause.What,
            ["signature"] = signatures.Count > 1 ? signatures : JsonValue.Create(cause.Signature),
        };
        if (ExplanationDraft.Create(occurrences, boundsOf) is { IsEmpty: false } explanations)
            entry["explains"] = RemoveDefaults(JsonSerializer.SerializeToNode(explanations, Options)!);
        if (List(occurrences.SelectMany(one => one.Cause.Consequences)) is { Count: > 0 } consequences)
            entry["consequences"] = consequences;
        if (occurrences.Select(one => one.Requests).OfType<string>().FirstOrDefault() is { } requests)
            (entry["needs"], entry["reproduction"]) = ("requests", new JsonObject { ["run"] = requests });
        else if (scenario is not null)
            entry["scenario"] = scenario;
        else if (occurrences[0].Plan is { } plan && (dropped.Count > 0 || CauseGravity.IsGrave(cause)))
            entry["reproduction"] = new JsonObject { ["run"] = plan };
        if (dropped.Count > 0)
            entry["avoid"] = new JsonObject { ["commands"] = dropped };
        return entry;
    }

    /// <summary>Returns the placeholder id of a cause's entry, which is also fit for a file name.</summary>
    internal static string NameEntry(Cause cause)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(CauseIdentity.Of(cause).Appearance));
        return $"{cause.Mechanism}-{Convert.ToHexStringLower(hash)[..IdDigits]}";
    }

    /// <summary>
    /// Checks whether a draft matches lost or wrong data by symptom alone, and so would hide other bugs.
    /// </summary>
    internal static bool IsTooGeneral(KnownIssue draft, Cause cause)
    {
        var isSymptom = MechanismCatalogue.All.Any(mechanism => mechanism.Name == cause.Mechanism
            && (mechanism.Scope is MechanismScope.Key or MechanismScope.Replicas
                || mechanism == RankedMechanisms.LogNotApplied || mechanism == RankedMechanisms.RowNotLogged));
        return isSymptom && !draft.Explanations.Any(explanation => explanation
            is NodeDownExplanation or FindingsExplanation { When: not null }
            or FindingsExplanation { Message: not null });
    }

    private static JsonNode RemoveDefaults(JsonNode node) => node switch
    {
        JsonArray items => new JsonArray([.. items.Select(item => RemoveDefaults(item!))]),
        JsonObject fields => new JsonObject(
            from pair in fields
            where pair.Value?.ToJsonString() is not (null or "[]" or "false" or "\"any\"" or "\"none\"")
            select KeyValuePair.Create(pair.Key, (JsonNode?)RemoveDefaults(pair.Value!))),
        _ => node.DeepClone(),
    };

    private static JsonArray List(IEnumerable<string> texts) =>
        [.. texts.Distinct(StringComparer.Ordinal).Select(text => JsonValue.Create(text))];
}
