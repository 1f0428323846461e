using System.Diagnostics;
using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Checks;

/// <summary>Prints the report of <c>check</c>: the verdict, time and memory used, then the findings.</summary>
internal sealed class CheckReportText(CheckOrder order, string file, HistoryInput input, Judgement judgement)
{
    private const int MaxFindings = 10;
    private const double Megabyte = 1_000_000;

    public void Write(TextWriter output)
    {
        var result = judgement.Report.Result;
        Write(output, "verdict", VerdictName.Of(result.Verdict));
        var consistency = judgement.Report.Consistency ?? order.Request.Consistency;
        Write(output, "model", consistency is null ? order.Model.Name : $"{order.Model.Name}, {consistency}");
        Write(output, "history", History());
        if (input.IgnoredFields is [_, ..] ignored)
            Write(output, "ignored", $"the fields {string.Join(", ", ignored)}");
        Write(output, "parse", $"{Seconds(judgement.ParseTime)}{ParseRate()}");
        Write(output, "check", Seconds(judgement.CheckTime));
        Write(output, "memory", Text($"{PeakBytes() / (1 << 20)} MiB peak"));
        if (!result.Looked.IsEmpty)
            Write(
                output,
                "examined",
                string.Join(", ", result.Looked.Select(entry => Text($"{entry.Key} {entry.Value}"))));
        WriteReasons(output, result);
    }

    private void WriteReasons(TextWriter output, CheckResult result)
    {
        if (result.Findings.IsEmpty)
            return;
        output.WriteLine();
        foreach (var finding in result.Findings.Take(MaxFindings))
            output.WriteLine(PrintableText.Of($"{finding.Kind}: {finding.Text}"));
        if (result.Findings.Length > MaxFindings)
            output.WriteLine(Text($"… and {result.Findings.Length - MaxFindings} more."));
        if (result.Findings.Any(finding => finding.Kind == "not-in-model"))
            output.WriteLine("If the model knows that operation under another name, use --rename THEIRS=OURS.");
        if (judgement.Report.Explanation is not { } explanation)
            return;
        output.WriteLine();
        output.Write(PrintableText.OfLines(explanation.Text));
    }

    private string History()
    {
        var sorted = input.IsSorted ? "; ordered by time or index, not by line" : "";
        var torn = input.TornTail ? "; its last line is truncated and was skipped" : "";
        var unknown = input.UnknownReads > 0 ? Text($"; {input.UnknownReads} reads of nil treated as unknown") : "";
        return Text($"{file}, {FormatNames.NameOf(input.Format)}, {judgement.Events} events{sorted}{torn}{unknown}");
    }

    private string ParseRate()
    {
        var bytes = new FileInfo(file).Length;
        return bytes >= Megabyte && judgement.ParseTime > TimeSpan.Zero ? Text($" ({bytes / judgement.ParseTime.TotalSeconds / Megabyte:0} MB/s of the file)") : "";
    }

    private static long PeakBytes()
    {
        using var process = Process.GetCurrentProcess();
        return process.PeakWorkingSet64;
    }

    private static string Seconds(TimeSpan time) => Text($"{time.TotalSeconds:0.000} s");

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static void Write(TextWriter output, string name, string text) =>
        output.WriteLine($"{name,-9} {PrintableText.Of(text)}");
}
