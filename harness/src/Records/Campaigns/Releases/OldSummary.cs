using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Releases;

/// <summary>
/// Parses the summaries of campaigns older than <c>shard.json</c>. The matched strings are those of old releases and
/// must not change.
/// </summary>
internal sealed partial class OldSummary(CampaignFolder folder)
{
    private readonly string[] _markdown = File.Exists(folder.Markdown) ? File.ReadAllLines(folder.Markdown) : [];
    private readonly string[] _text = File.Exists(folder.Summary) ? File.ReadAllLines(folder.Summary) : [];

    /// <summary>The campaign's verdict; null if it was killed before it had one.</summary>
    public Verdict? Verdict =>
        _text is [var headline, ..] && Enum.TryParse<Verdict>(headline.Split(':')[0], ignoreCase: true, out var verdict)
            ? verdict
            : null;

    /// <summary>The ids of the runs that were not carried out.</summary>
    public ImmutableArray<string> NotRun => Section("Not reached");

    public ImmutableArray<string> Impossible => Section("Not possible on this machine");

    /// <summary>Returns an attempt's verdict and reason from the Markdown summary, or null if it has no row.</summary>
    public (Verdict Verdict, string Why)? RowOf(CampaignEntry entry)
    {
        var seconds = entry.Seconds.ToString("0", CultureInfo.InvariantCulture);
        return _markdown
            .Select(line => Row().Match(line).Groups)
            .Where(row => Unescape(row["id"].Value) == entry.Id && row["seconds"].Value == seconds)
            .Select(row => ((Verdict, string)?)(VerdictName.Parse(row["verdict"].Value), Unescape(row["why"].Value)))
            .LastOrDefault();
    }

    /// <summary>The command that repeats a run, if the summary gives it for a cause.</summary>
    public string? CommandOf(string run)
    {
        const string Again = "   again: ";
        var line = Array.IndexOf(_text, $"   run:   {run}");
        return line > 0 && _text[line - 1].StartsWith(Again, StringComparison.Ordinal) ? _text[line - 1][Again.Length..] : null;
    }

    private ImmutableArray<string> Section(string title) =>
        [.. _text.SkipWhile(line => line != title).Skip(1).TakeWhile(line => line.Length > 0).Select(line => line.Trim())];

    private static string Unescape(string text) =>
        Escaped().Replace(text, "${letter}").Replace("&lt;", "<", StringComparison.Ordinal).Replace("&amp;", "&", StringComparison.Ordinal);

    [GeneratedRegex(
        @"^\| (?<id>[^|]+) \| (?<verdict>valid|invalid|unknown) \| (?<seconds>[0-9]+) \| (?<why>.*) \|$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Row();

    [GeneratedRegex(@"\\(?<letter>.)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Escaped();
}
