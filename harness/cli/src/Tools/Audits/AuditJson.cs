using System.Text;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>
/// Writes the audit report as JSON, with the fields <c>version verdict violations doubts notAsked notTested disks
/// leftOut keys storageCutover raftCutover groups defaultGroup phases values checkers</c>. Entries of
/// <c>violations</c> and <c>doubts</c> have <c>kind meaning findings</c>. A finding has <c>message</c> and optionally
/// <c>node capture file offset key operations</c>.
/// </summary>
internal static class AuditJson
{
    /// <summary>The format version. It changes when a field changes its meaning; added fields leave it as it is.</summary>
    private const int Version = 1;

    private static readonly JsonWriterOptions Indented = new() { Indented = true, Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static void Write(AuditReport report, TextWriter output)
    {
        using var bytes = new MemoryStream();
        using (var json = new Utf8JsonWriter(bytes, Indented))
        {
            json.WriteStartObject();
            json.WriteNumber("version", Version);
            json.WriteString("verdict", VerdictName.Of(report.Verdict.Verdict));
            WriteGroups(json, "violations", report.Violations);
            WriteGroups(json, "doubts", report.Doubts);
            WriteList(json, "notAsked", report.NotAsked, json.WriteStringValue);
            WriteList(json, "notTested", report.Verdict.NotTested, untested => WriteUntested(json, untested));
            WriteList(json, "disks", report.Captures, entry => WriteDisk(json, entry.Capture, entry.Image));
            WriteList(json, "leftOut", report.LeftOut, json.WriteStringValue);
            WriteList(json, "keys", report.Facts.Keys, key => WriteKey(json, report, key));
            json.WriteNumber("storageCutover", report.Facts.StorageCutover);
            json.WriteNumber("raftCutover", report.Facts.RaftCutover);
            WriteList(json, "groups", report.Facts.Groups, json.WriteNumberValue);
            if (report.Facts.DefaultGroup is { } defaultGroup)
                json.WriteNumber("defaultGroup", defaultGroup);
            WriteList(json, "phases", report.Run.PhasesReached, json.WriteStringValue);
            WriteList(json, "values", ValueTable.Rows(report), row => WriteValues(json, row.Phase, row.Written, row.Found));
            WriteList(json, "checkers", report.Verdict.Results, result => WriteChecker(json, result));
            json.WriteEndObject();
        }

        output.WriteLine(Encoding.UTF8.GetString(bytes.ToArray()));
    }

    private static void WriteGroups(Utf8JsonWriter json, string name, IEnumerable<FindingGroup> groups) => WriteList(json, name, groups, group =>
    {
        json.WriteStartObject();
        json.WriteString("kind", group.Kind);
        if (group.Meaning is { } meaning)
            json.WriteString("meaning", meaning);
        WriteList(json, "findings", group.Findings, finding => WriteFinding(json, finding));
        json.WriteEndObject();
    });

    private static void WriteFinding(Utf8JsonWriter json, Finding finding)
    {
        json.WriteStartObject();
        json.WriteString("message", finding.Message);
        if (finding.Node is { } node)
            json.WriteString("node", node);
        if (finding.Capture is { } capture)
            json.WriteString("capture", capture);
        if (finding.File is { } file)
            json.WriteString("file", file);
        if (finding.Offset is { } offset)
            json.WriteNumber("offset", offset);
        if (finding.Key is { } key)
            json.WriteString("key", key);
        if (!finding.Operations.IsDefaultOrEmpty)
            WriteList(json, "operations", finding.Operations, json.WriteNumberValue);
        json.WriteEndObject();
    }

    private static void WriteUntested(Utf8JsonWriter json, Untested untested)
    {
        json.WriteStartObject();
        json.WriteString("reason", JsonNamingPolicy.KebabCaseLower.ConvertName(untested.Reason.ToString()));
        json.WriteString("name", untested.Name);
        json.WriteString("why", untested.Why);
        json.WriteEndObject();
    }

    private static void WriteDisk(Utf8JsonWriter json, Capture capture, Checker.Formats.Images.DiskImage image)
    {
        json.WriteStartObject();
        json.WriteString("node", capture.Node);
        if (capture.Cluster is { } cluster)
            json.WriteString("cluster", cluster);
        json.WriteString("capture", image.Label);
        WriteList(json, "paths", capture.Parts.Select(part => part.Path), json.WriteStringValue);
        json.WriteNumber("files", image.Files.Length);
        json.WriteNumber("bytes", image.Files.Sum(file => file.Length));
        json.WriteEndObject();
    }

    private static void WriteKey(Utf8JsonWriter json, AuditReport report, Checker.Disks.Audits.KeyFact key)
    {
        json.WriteStartObject();
        json.WriteNumber("id", key.Id);
        json.WriteString("purpose", key.Purpose == Checker.Formats.Envelopes.KeyPurpose.Storage ? "storage" : "raft");
        json.WriteBoolean("active", key.IsActive);
        json.WriteNumber("openedRows", report.GetCounter("envelopes", EnvelopeChecker.OpenedRows(key.Id)));
        json.WriteNumber("openedEntries", report.GetCounter("envelopes", EnvelopeChecker.OpenedEntries(key.Id)));
        json.WriteEndObject();
    }

    private static void WriteValues(Utf8JsonWriter json, string phase, int written, IReadOnlyList<long> found)
    {
        json.WriteStartObject();
        json.WriteString("phase", phase);
        json.WriteNumber("written", written);
        json.WriteStartObject("found");
        for (var column = 0; column < found.Count; column++)
            json.WriteNumber(ValueTable.Columns[column].Name, found[column]);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    private static void WriteChecker(Utf8JsonWriter json, CheckResult result)
    {
        json.WriteStartObject();
        json.WriteString("checker", result.Checker);
        json.WriteString("verdict", VerdictName.Of(result.Verdict));
        json.WriteStartObject("looked");
        foreach (var (name, count) in result.Looked)
            json.WriteNumber(name, count);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    private static void WriteList<T>(Utf8JsonWriter json, string name, IEnumerable<T> items, Action<T> write)
    {
        json.WriteStartArray(name);
        foreach (var item in items)
            write(item);
        json.WriteEndArray();
    }
}
