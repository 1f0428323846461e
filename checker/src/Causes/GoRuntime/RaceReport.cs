using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Causes.GoRuntime;

/// <summary>A report of Go's race detector.</summary>
/// <param name="Head">Its first line.</param>
/// <param name="Stacks">The two accesses, then where their goroutines were created.</param>
internal sealed partial record RaceReport(LogLine Head, List<GoStack> Stacks)
{
    public const string Warning = "WARNING: DATA RACE";

    private const string End = "==================";
    private const int MaxStacks = 4;

    public IEnumerable<GoStack> Accesses => Stacks.Take(2);

    /// <summary>The racing functions in alphabetical order, since either access may come first.</summary>
    public string Signature => string.Join(
        " and ",
        Accesses.Select(stack => stack.SiteName)
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal));

    /// <summary>Parses the race reports in a log, including any that a kill truncated.</summary>
    public static IEnumerable<RaceReport> Parse(IEnumerable<LogLine> log)
    {
        RaceReport? report = null;
        foreach (var line in log)
        {
            if (line.Text is Warning or End)
            {
                if (report is not null)
                    yield return report;
                report = line.Text == Warning ? new RaceReport(line, []) : null;
            }
            else if (report is { Stacks.Count: < MaxStacks } && Heading().Match(line.Text) is { Success: true } heading)
            {
                report.Stacks.Add(new GoStack(heading.Groups["what"].Value + heading.Groups["who"].Value));
            }
            else
            {
                report?.Stacks.LastOrDefault()?.Read(line.Text);
            }
        }

        if (report is not null)
            yield return report;
    }

    [GeneratedRegex(
        @"^((?<what>[A-Za-z ]{4,30}) at 0x\w+(?<who> by [\w ]{1,40})|(?<what>Goroutine \d+ \(\w+\) created at)):$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Heading();
}
