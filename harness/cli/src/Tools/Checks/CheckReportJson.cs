using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Checks;

/// <summary>
/// Formats the output of <c>check --json</c>: one line with the verdict, findings and explanation. Times are in
/// seconds.
/// </summary>
internal static class CheckReportJson
{
    private static readonly JsonWriterOptions Options = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static string Of(CheckOrder order, string file, HistoryInput input, Judgement judgement) => Write(file, VerdictName.Of(judgement.Report.Result.Verdict), json =>
    {
        var result = judgement.Report.Result;
        json.WriteString("model", order.Model.Name);
        json.WriteString(
            "consistency",
            judgement.Report.Consistency
                ?? order.Request.Consistency
                ?? (order.Model.Consistencies is [var usual, ..] ? usual : null));
        json.WriteString("format", FormatNames.NameOf(input.Format));
        json.WriteNumber("events", judgement.Events);
        json.WriteBoolean("tornTail", input.TornTail);
        json.WriteBoolean("sorted", input.IsSorted);
        json.WriteStartArray("ignoredFields");
        foreach (var name in input.IgnoredFields)
            json.WriteStringValue(name);
        json.WriteEndArray();
        json.WriteNumber("parseSeconds", judgement.ParseTime.TotalSeconds);
        json.WriteNumber("checkSeconds", judgement.CheckTime.TotalSeconds);
        json.WriteStartObject("looked");
        foreach (var (name, count) in result.Looked)
            json.WriteNumber(name, count);
        json.WriteEndObject();
        json.WriteStartArray("findings");
        foreach (var finding in result.Findings)
            WriteFinding(json, finding);
        json.WriteEndArray();
        json.WriteString("explanation", judgement.Report.Explanation?.Text);
    });

    public static string OfBadInput(string file, string reason) => Write(file, "bad-input", json => json.WriteString("reason", reason));

    private static string Write(string file, string verdict, Action<Utf8JsonWriter> rest)
    {
        using var text = new MemoryStream();
        using (var json = new Utf8JsonWriter(text, Options))
        {
            json.WriteStartObject();
            json.WriteString("file", file);
            json.WriteString("verdict", verdict);
            rest(json);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(text.ToArray());
    }

    private static void WriteFinding(Utf8JsonWriter json, Finding finding)
    {
        json.WriteStartObject();
        json.WriteString("kind", finding.Kind);
        json.WriteString("message", finding.Message);
        json.WriteString("key", finding.Key);
        json.WriteString("node", finding.Node);
        json.WriteStartArray("operations");
        foreach (var operation in finding.Operations)
            json.WriteNumberValue(operation);
        json.WriteEndArray();
        json.WriteEndObject();
    }
}
