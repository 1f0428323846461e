using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>
/// Reads and writes <c>verdict.json</c>, which holds the verdict, each checker's results and the causes. Times are
/// nanoseconds since the start of the run. Version 2 adds untested items, coverage situations, and more details of
/// findings and causes. A file without a version is version 1.
/// </summary>
internal static class VerdictFile
{
    internal const int CurrentVersion = 2;

    public static void Write(RunVerdict verdict, Stream stream)
    {
        using var json = new Utf8JsonWriter(stream, JsonText.Indented);
        Write(json, verdict);
    }

    public static void Write(Utf8JsonWriter json, RunVerdict verdict)
    {
        json.WriteStartObject();
        json.WriteNumber("version"u8, CurrentVersion);
        json.WriteString("verdict"u8, VerdictName.Of(verdict.Verdict));
        if (verdict.AcceptsKnown is { } accepts)
            json.WriteBoolean("accepts-known"u8, accepts);
        Write(json, "results", verdict.Results);
        if (!verdict.Remaining.IsEmpty)
            Write(json, "remaining", verdict.Remaining);
        JsonFields.WriteRecordsIfAny(json, "issues", verdict.Issues);
        json.WriteStartArray("causes"u8);
        foreach (var cause in verdict.Causes)
            CauseJson.Write(json, cause);
        json.WriteEndArray();
        JsonFields.WriteRecordsIfAny(json, "counts", verdict.Counts);
        UntestedJson.Write(json, verdict.NotTested);
        JsonFields.WriteRecordsIfAny(json, "workarounds", verdict.Workarounds);
        JsonFields.WriteRecordsIfAny(json, "recoveries", verdict.Recoveries);
        JsonFields.WriteRecordsIfAny(json, "requests", verdict.Requests);
        JsonFields.WriteRecordsIfAny(json, "shares", verdict.Shares);
        if (verdict.PassedAsRare)
            JsonFields.WriteRecordsIfAny(json, "seen-once", [new { Accepted = true }]);
        SituationJson.Write(json, verdict.Situations);
        json.WriteEndObject();
    }

    /// <exception cref="MalformedInputException">The stream is not a supported verdict file.</exception>
    public static RunVerdict Read(Stream stream, string source)
    {
        try
        {
            using var document = JsonDocument.Parse(stream);
            var version = document.RootElement.TryGetProperty("version"u8, out var number) ? number.GetInt32() : 1;
            if (version > CurrentVersion)
                throw new MalformedInputException(source, 0, $"has version {version}; use a newer suite to read it");
            return VerdictParser.Parse(document.RootElement);
        }
        catch (Exception e) when (e is JsonException or FormatException or InvalidOperationException or KeyNotFoundException)
        {
            throw new MalformedInputException(source, 0, $"is not a verdict: {e.Message}", e);
        }
    }

    private static void Write(Utf8JsonWriter json, string name, ImmutableArray<CheckResult> results)
    {
        json.WriteStartArray(name);
        foreach (var result in results)
            Write(json, result);
        json.WriteEndArray();
    }

    private static void Write(Utf8JsonWriter json, CheckResult result)
    {
        json.WriteStartObject();
        json.WriteString("checker"u8, result.Checker);
        json.WriteString("verdict"u8, VerdictName.Of(result.Verdict));
        json.WriteStartObject("looked"u8);
        foreach (var (name, count) in result.Looked)
            json.WriteNumber(name, count);
        json.WriteEndObject();
        json.WriteStartArray("findings"u8);
        foreach (var finding in result.Findings)
            FindingJson.Write(json, finding);
        json.WriteEndArray();
        UntestedJson.Write(json, result.NotTested);
        json.WriteEndObject();
    }
}
