using System.Text.Json;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Reads and writes a <see cref="Cause"/> in <c>verdict.json</c>.</summary>
internal static class CauseJson
{
    public static void Write(Utf8JsonWriter json, Cause cause)
    {
        json.WriteStartObject();
        json.WriteString("mechanism"u8, cause.Mechanism);
        if (cause.Signature is not null)
            json.WriteString("signature"u8, cause.Signature);
        json.WriteString("what"u8, cause.What);
        if (cause.Expected is not null)
            json.WriteString("expected"u8, cause.Expected);
        if (cause.Proof is not null)
            json.WriteString("proof"u8, cause.Proof);
        json.WriteNumber("findings"u8, cause.Findings);
        if (cause.Time is { } time)
            json.WriteNumber("time"u8, time);
        if (cause.After is not null)
            json.WriteString("after"u8, cause.After);
        if (cause.Known is not null)
        {
            json.WriteString("known"u8, cause.Known);
            json.WriteString("matched-by"u8, cause.Explained is null ? "symptom" : "explanation");
        }

        if (cause.Explained is not null)
            json.WriteString("explained"u8, cause.Explained);
        JsonFields.WriteRecordsIfAny(json, "parts", cause.Parts);
        JsonFields.WriteRecordsIfAny(json, "unfixed", cause.Unfixed);
        JsonFields.WriteTexts(json, "nodes", cause.Nodes);
        JsonFields.WriteTexts(json, "keys", cause.Keys);
        JsonFields.WriteTextsIfAny(json, "consequences", cause.Consequences);
        JsonFields.WriteTextsIfAny(json, "not-accepted", cause.NotAccepted);
        JsonFields.WriteTextsIfAny(json, "in-flight", cause.InFlight);
        JsonFields.WriteTextsIfAny(json, "points", cause.Points);
        WriteStacks(json, cause);
        json.WritePropertyName("first"u8);
        FindingJson.Write(json, cause.First);
        json.WriteEndObject();
    }

    private static void WriteStacks(Utf8JsonWriter json, Cause cause)
    {
        if (cause.Stacks.IsEmpty)
            return;
        json.WriteStartArray("stacks"u8);
        foreach (var stack in cause.Stacks)
        {
            json.WriteStartObject();
            json.WriteString("title"u8, stack.Title);
            JsonFields.WriteTexts(json, "frames", stack.Frames);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private static CallStack ParseStack(JsonElement stack) =>
        new(JsonFields.Text(stack, "title"), JsonFields.Texts(stack, "frames"));

    public static Cause Parse(JsonElement cause) => new(
        JsonFields.Text(cause, "mechanism"), JsonFields.Text(cause, "what"), FindingJson.Parse(cause.GetProperty("first"u8)), cause.GetProperty("findings"u8).GetInt32())
    {
        Signature = JsonFields.OptionalText(cause, "signature"),
        Proof = JsonFields.OptionalText(cause, "proof"),
        Expected = JsonFields.OptionalText(cause, "expected"),
        Time = cause.TryGetProperty("time"u8, out var time) ? time.GetInt64() : null,
        After = JsonFields.OptionalText(cause, "after"),
        Points = JsonFields.Texts(cause, "points"),
        Known = JsonFields.OptionalText(cause, "known"),
        Explained = JsonFields.OptionalText(cause, "explained"),
        Parts = JsonFields.Records<CausePart>(cause, "parts"),
        Unfixed = JsonFields.Records<UnfixedBug>(cause, "unfixed"),
        Nodes = JsonFields.Texts(cause, "nodes"),
        Keys = JsonFields.Texts(cause, "keys"),
        Consequences = JsonFields.Texts(cause, "consequences"),
        NotAccepted = JsonFields.Texts(cause, "not-accepted"),
        Stacks = cause.TryGetProperty("stacks"u8, out var all) ? [.. all.EnumerateArray().Select(ParseStack)] : [],
        InFlight = JsonFields.Texts(cause, "in-flight"),
    };
}
