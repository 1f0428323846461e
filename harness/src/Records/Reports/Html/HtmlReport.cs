using System.Text;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports.Logs;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// Writes a run's self-contained <c>report.html</c>. The data is embedded in four compressed blocks: <c>content</c>
/// (<see cref="PageContent"/>), <c>calls</c> (<see cref="CallColumns"/>), <c>logs</c> (<see cref="PageLog"/>) and
/// <c>values</c>.
/// </summary>
internal static class HtmlReport
{
    private const string DataMark = "<!--data-->";

    /// <summary>
    /// The template placeholder for the <c>values</c> block, which loads after the page first renders.
    /// </summary>
    private const string ValuesMark = "<!--values-->";

    /// <exception cref="IOException">The stream cannot be written.</exception>
    public static void Write(StoredRun run, RunVerdict verdict, Stream stream)
    {
        var findings = new ListedFindings(verdict);
        var calls = ReportedCalls.Of(run.History, findings.All.SelectMany(listed => listed.Finding.Operations));
        var columns = new CallColumns(calls, run.History);
        using var page = new StreamWriter(stream, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false), leaveOpen: true);
        var template = PageTemplate.Read();
        var (data, values) = (template.IndexOf(DataMark, StringComparison.Ordinal), template.IndexOf(ValuesMark, StringComparison.Ordinal));
        page.Write(template.AsSpan(0, data));
        EmbeddedBlock.Write(page, "content", block => PageContent.Of(run, verdict, findings, calls, columns).Write(block));
        EmbeddedBlock.Write(page, "calls", columns.Write);
        var logs = StoredLog.All(run).Select(log => PageLog.Of(log, verdict.Causes));
        EmbeddedBlock.Write(page, "logs", block => JsonSerializer.Serialize(block, logs, PageContent.Json));
        page.Write(template.AsSpan(data + DataMark.Length, values - data - DataMark.Length));
        EmbeddedBlock.Write(page, "values", columns.Values.Write);
        page.Write(template.AsSpan(values + ValuesMark.Length));
    }
}
