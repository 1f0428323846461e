using System.Text.Json;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Reads and writes a <see cref="Finding"/> in <c>verdict.json</c>.</summary>
internal static class FindingJson
{
    public static void Write(Utf8JsonWriter json, Finding finding)
    {
        json.WriteStartObject();
        json.WriteString("kind"u8, finding.Kind);
        json.WriteString("message"u8, finding.Message);
        if (finding.IsDoubt)
            json.WriteBoolean("doubt"u8, value: true);
        if (finding.Subject is not null)
            json.WriteString("subject"u8, finding.Subject);
        if (finding.Issue is not null)
            json.WriteString("issue"u8, finding.Issue);
        if (finding.Variant is not null)
            json.WriteString("variant"u8, finding.Variant);
        if (finding.Diagnosis is not null)
            json.WriteString("diagnosis"u8, finding.Diagnosis);
        JsonFields.WriteTextsIfAny(json, "frames", finding.Frames);
        if (finding.Key is not null)
            json.WriteString("key"u8, finding.Key);
        if (finding.Node is not null)
            json.WriteString("node"u8, finding.Node);
        if (finding.Capture is not null)
            json.WriteString("capture"u8, finding.Capture);
        if (finding.File is not null)
            json.WriteString("file"u8, finding.File);
        if (finding.KnownFile is not null)
            json.WriteString("known-file"u8, finding.KnownFile);
        if (finding.Offset is { } offset)
            json.WriteNumber("offset"u8, offset);
        if (finding.Time is { } time)
            json.WriteNumber("time"u8, time);
        if (!finding.Operations.IsDefaultOrEmpty)
        {
            json.WriteStartArray("operations"u8);
            foreach (var index in finding.Operations)
                json.WriteNumberValue(index);
            json.WriteEndArray();
        }

        if (finding.Wrong is { } wrong)
        {
            json.WriteStartObject("wrong"u8);
            json.WriteNumber("operation"u8, wrong.Operation);
            json.WriteNumber("position"u8, wrong.Position);
            if (wrong.Expected is not null)
                json.WriteString("expected"u8, wrong.Expected);
            json.WriteEndObject();
        }

        json.WriteEndObject();
    }

    public static Finding Parse(JsonElement finding) => new(JsonFields.Text(finding, "kind"), JsonFields.Text(finding, "message"))
    {
        Subject = JsonFields.OptionalText(finding, "subject"),
        Issue = JsonFields.OptionalText(finding, "issue"),
        Variant = JsonFields.OptionalText(finding, "variant"),
        Diagnosis = JsonFields.OptionalText(finding, "diagnosis"),
        Frames = JsonFields.Texts(finding, "frames"),
        Key = JsonFields.OptionalText(finding, "key"),
        Node = JsonFields.OptionalText(finding, "node") ?? ReadOldStop(finding),
        Capture = JsonFields.OptionalText(finding, "capture"),
        File = JsonFields.OptionalText(finding, "file"),
        KnownFile = JsonFields.OptionalText(finding, "known-file"),
        Offset = finding.TryGetProperty("offset"u8, out var offset) ? offset.GetInt64() : null,
        Time = finding.TryGetProperty("time"u8, out var time) ? time.GetInt64() : null,
        IsDoubt = finding.TryGetProperty("doubt"u8, out var doubt) && doubt.GetBoolean(),
        Operations = finding.TryGetProperty("operations"u8, out var indices) ? [.. indices.EnumerateArray().Select(index => index.GetInt64())] : [],
        Wrong = finding.TryGetProperty("wrong"u8, out var wrong) ? ParseWrong(wrong) : null,
    };

    private static WrongRequest ParseWrong(JsonElement wrong) => new(
        wrong.GetProperty("operation"u8).GetInt64(),
        wrong.GetProperty("position"u8).GetInt32(),
        JsonFields.OptionalText(wrong, "expected"));

    /// <summary>
    /// Extracts the node from an older verdict's subject of the form "the stop of n1", or returns null.
    /// </summary>
    private static string? ReadOldStop(JsonElement finding) =>
        JsonFields.OptionalText(finding, "subject")?.Split(' ') is ["the", "stop", "of", var node] ? node : null;
}
