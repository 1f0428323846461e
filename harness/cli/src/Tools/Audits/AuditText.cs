using System.Globalization;
using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>
/// Writes the audit report as text: the verdict, the findings by severity, then statistics of the input.
/// </summary>
internal static class AuditText
{
    private const int MaxFindings = 5;

    public static void Write(AuditReport report, TextWriter output)
    {
        output.WriteLine(PrintableText.Of(Headline(report)));
        var gaps = report.Verdict.NotTested.ToLookup(untested => untested.Reason == UntestedReason.Unsupported, Describe);
        Section(output, "Not protected", gaps[true]);
        Section(output, "Violations, worst first", report.Violations.SelectMany(Group));
        Section(output, "Unknown", report.Doubts.SelectMany(Group));
        Section(output, FormatSection.Title, FormatSection.Lines(report.Verdict));
        Section(output, "Not checked for lack of input", report.NotAsked);
        Section(output, "Not tested", gaps[false]);
        if (report.Captures.IsEmpty)
            return;
        Section(output, "What was read", Read(report));
        Section(output, "Keys", Keys(report));
        Section(output, "Phases", Phases(report));
        Section(output, "Distinct values found in cleartext", report.Run.Canaries.IsEmpty ? [] : Values(report));
    }

    private static string Describe(Untested untested) => $"{untested.Name}: {untested.Why}";

    private static string Headline(AuditReport report) => report.Verdict.Verdict switch
    {
        Verdict.Valid when report.SecretValues == 0 =>
            "VALID: no violation was found, but no value was searched for that must be encrypted.",
        Verdict.Valid => Invariant($"VALID: no violation was found, with {report.SecretValues} known values")
            + (report.NotAsked.Any() ? ", but some checks lacked input." : "."),
        Verdict.Invalid => Invariant($"INVALID: {Kinds(report.Violations.Length)} on {Nodes(report)}."),
        _ => "UNKNOWN: no violation was found, but some checks have no result.",
    };

    private static string Kinds(int count) => count == 1 ? "one kind of violation" : Invariant($"{count} kinds of violations");

    private static string Nodes(AuditReport report)
    {
        var nodes = report.Violations.SelectMany(group => group.Nodes).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).ToList();
        return nodes.Count == 0 ? "these disks" : string.Join(", ", nodes);
    }

    private static IEnumerable<string> Group(FindingGroup group)
    {
        yield return $"{group.Meaning ?? "Other"} ({group.Kind})";
        foreach (var finding in group.Findings.Take(MaxFindings))
        {
            yield return $"  - {finding.Message}";
            if (Place(finding) is { Length: > 0 } place)
                yield return $"    {place}";
        }

        if (group.Findings.Length > MaxFindings)
            yield return Invariant($"  - and {group.Findings.Length - MaxFindings} more; --json lists them");
    }

    /// <summary>Formats a finding's node, file, offset, key and writing operations. Empty if it has no file.</summary>
    private static string Place(Finding finding)
    {
        if (finding.File is null)
            return "";
        var offset = finding.Offset is { } at ? Invariant($", offset {at}") : "";
        var key = finding.Key is { } name ? $", key {name}" : "";
        var operations = finding.Operations.IsDefaultOrEmpty ? "" : $", written by operation {string.Join(" and ", finding.Operations)}";
        var capture = finding.Capture is null or Captures.Last ? "" : $", {finding.Capture}";
        return $"{finding.Node}{capture}: {finding.File}{offset}{key}{operations}";
    }

    private static IEnumerable<string> Read(AuditReport report)
    {
        foreach (var (capture, image) in report.Captures)
            yield return Invariant($"{image.QualifiedNode,-6} {image.Label,-10} {image.Files.Length,5} files  {image.Files.Sum(file => file.Length) / 1e6,8:0.0} MB  {capture.Paths}");
        if (report.LeftOut is { IsEmpty: false, Length: var count } paths)
            yield return $"left out  {string.Join(", ", paths.Take(MaxFindings))}"
                + (count > MaxFindings ? Invariant($" and {count - MaxFindings} more") : "")
                + "; --disk adds a path to a node";
        yield return string.Create(
            CultureInfo.InvariantCulture,
            $"searched  {report.GetCounter("canary-scan", "bytes") / 1e6:0.0} MB, excluding holes, for "
                + $"{report.GetCounter("canary-scan", "canaries")} values and "
                + $"{report.GetCounter("canary-scan", "secrets")} keys in every encoding");
        yield return string.Create(
            CultureInfo.InvariantCulture,
            $"store     {Envelopes("row-files")} files with {Envelopes("rows")} rows: {Envelopes("clear-rows")} "
                + $"cleartext, {Envelopes("tombstones")} tombstones, {Envelopes("sealed-rows")} encrypted, of which "
                + $"{Envelopes("opened-rows")} decrypted");
        if (!report.Run.Canaries.IsEmpty)
            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"values    {Envelopes("values-compared")} rows compared with what clients wrote to their keys, "
                    + $"{Envelopes("newest-values-compared")} of them the newest of their key");
        yield return string.Create(
            CultureInfo.InvariantCulture,
            $"Raft log  {Envelopes("wal-files")} files with {Envelopes("wal-entries")} entries: "
                + $"{Envelopes("sealed-entries")} encrypted, of which {Envelopes("opened-entries")} decrypted");
        yield return Invariant($"nonces    {report.GetCounter("nonces", "nonces")} distinct, from {report.GetCounter("nonces", "writers")} registered writers");
        yield return Invariant($"replicas  {report.GetCounter("replicas", "rows-compared")} rows compared between nodes in {report.GetCounter("replicas", "state-pairs")} pairs of stores");
        yield return Invariant($"bytes     {Bytes("parsed")} parsed, {Bytes("left-behind")} expected leftovers, {Bytes("unexplained")} unexplained");
        if ((Envelopes("backup-snapshots"), Envelopes("dump-files")) is not (0, 0) and var (snapshots, dumped))
            yield return Invariant($"backups   {snapshots} snapshots, {dumped} files of logical dumps");
        if (report.GetCounter("sidecars", "nodes") > 0)
            yield return Invariant($"sidecars  {report.GetCounter("sidecars", "sidecars")} with {report.GetCounter("sidecars", "wrapped-keys")} wrapped keys");

        long Bytes(string name) => report.GetCounter("bytes", name);
        long Envelopes(string name) => report.GetCounter("envelopes", name);
    }

    private static IEnumerable<string> Keys(AuditReport report)
    {
        foreach (var key in report.Facts.Keys)
        {
            var active = key.IsActive ? "active" : "rotated";
            var opened = key.Purpose == KeyPurpose.Storage ? EnvelopeChecker.OpenedRows(key.Id) : EnvelopeChecker.OpenedEntries(key.Id);
            var things = key.Purpose == KeyPurpose.Storage ? "rows" : "log entries";
            yield return Invariant($"key {key.Id,-10} {(key.Purpose == KeyPurpose.Storage ? "storage" : "raft"),-8} {active,-8} decrypted {report.GetCounter("envelopes", opened)} {things}");
        }
    }

    private static IEnumerable<string> Phases(AuditReport report)
    {
        var source = report.Request.Timeline is { } file ? $"from {file}" : "inferred from the disks";
        yield return $"{string.Join(", ", report.Run.PhasesReached)} ({source})";
        if (!report.Facts.Groups.IsEmpty)
            yield return $"Raft groups: {string.Join(", ", report.Facts.Groups)}";
        if (report.Facts.DefaultGroup is { } group)
            yield return Invariant($"the cutover index refers to the log of group {group}, the default group");
        if (report.Facts.StorageCutover > 0)
            yield return Invariant($"values are encrypted above Raft index {report.Facts.StorageCutover}");
        if (report.Facts.RaftCutover > 0)
            yield return Invariant($"the Raft log is encrypted above index {report.Facts.RaftCutover}");
    }

    /// <summary>
    /// Formats the table of cleartext values by phase and location. Empty columns are omitted, except WAL, store and
    /// snapshots, where cleartext can be legitimate.
    /// </summary>
    private static IEnumerable<string> Values(AuditReport report)
    {
        var rows = ValueTable.Rows(report).ToList();
        var shown = Enumerable.Range(0, ValueTable.Columns.Length).Where(column => column < 3 || rows.Exists(row => row.Found[column] > 0)).ToList();
        yield return Invariant($"{"written in",-16} {"values",7}{string.Concat(shown.Select(column => Invariant($"{ValueTable.Columns[column].Name,12}")))}");
        foreach (var (phase, written, found) in rows)
            yield return Invariant($"{phase,-16} {written,7}{string.Concat(shown.Select(column => Invariant($"{found[column],12}")))}");
    }

    private static void Section(TextWriter output, string title, IEnumerable<string> lines)
    {
        var any = false;
        foreach (var line in lines)
        {
            if (!any)
                output.WriteLine($"\n{title}");
            any = true;
            output.WriteLine($"  {PrintableText.Of(line)}");
        }
    }

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
