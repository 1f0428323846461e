using System.Collections.Immutable;
using System.Globalization;
using System.Xml;
using System.Xml.Linq;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>
/// Writes a campaign as JUnit XML, with a suite per scenario, workload and driver, and stably named cases per checker
/// and expectation. Violations are failures, and inconclusive results are errors. Untried, waived and accepted items
/// are skipped.
/// </summary>
internal static class JUnitReport
{
    public static void Write(CampaignResult result, Stream stream)
    {
        var suites = result.Final.GroupBy(outcome => outcome.Run.Subject, StringComparer.Ordinal).Select(outcomes => Suite(outcomes.Key, [.. outcomes]));
        var reached = result.Final.Select(outcome => outcome.Run.Subject).ToHashSet(StringComparer.Ordinal);
        var left = result.Left
            .Select(run => run.Subject)
            .Distinct(StringComparer.Ordinal)
            .Where(subject => !reached.Contains(subject))
            .Select(subject => Skipped(subject, "the campaign ended before this run started"));
        var skipped = result.Campaign.Skipped.DistinctBy(run => run.Run.Subject, StringComparer.Ordinal)
            .Select(run => Skipped(run.Run.Subject, run.Reason.Why));
        var gaps = result.Gaps
            .Select(gap =>
                CreateTestCase(
                    "not tested",
                    $"{gap.Item.Name} ({GapText.Reason(gap.Item.Reason)})",
                    Skip(GapText.Describe(gap))))
            .ToList();
        var root = new XElement(
            "testsuites",
            new XAttribute("name", result.Campaign.Name),
            suites,
            left,
            skipped,
            gaps.Count > 0 ? Suite("not tested", gaps, 0) : null,
            result.StageReports.Where(stage => !stage.Checks.IsEmpty).Select(Stage),
            RequiredPromises(result),
            Completeness(result),
            Changes(result));
        root.ReplaceNodes(SortByHarm(root.Elements(), result));

        // Not "skipped": some readers, as Jenkins' xUnit, refuse a file that has it here.
        foreach (var count in (string[])["tests", "failures", "errors"])
            root.SetAttributeValue(count, root.Elements().Sum(suite => (int)suite.Attribute(count)!));
        using var xml = XmlWriter.Create(stream, new XmlWriterSettings { Indent = true });
        root.Save(xml);
    }

    /// <summary>Puts the suites with failures first, in the order of the other reports.</summary>
    private static List<XElement> SortByHarm(IEnumerable<XElement> suites, CampaignResult result)
    {
        var ofStages =
            from stage in result.StageReports
            from item in stage.Problems
            where item.Tone == Tone.Bad
            select (stage.Name, item.Urgency);
        var ofRuns =
            from outcome in result.Final
            where outcome.Counted == Verdict.Invalid
            from cause in outcome.Judgement?.Causes ?? []
            select (Name: outcome.Run.Subject, CauseProof.Describe(cause).Urgency);
        var failed = ofStages.Concat(ofRuns).OrderBy(one => one.Urgency).Select(one => one.Name).ToList();
        return [.. suites.OrderBy(suite => failed.TakeWhile(name => name != (string?)suite.Attribute("name")).Count())];
    }

    /// <summary>
    /// Creates the JUnit suite that reports missing shards or required runs. Returns null if the campaign is complete
    /// and was not merged from shards.
    /// </summary>
    private static XElement? Completeness(CampaignResult result)
    {
        var features = UntestedFeatures.List(result);
        if (result.Sources.IsEmpty && !result.LacksRuns && features is [])
            return null;
        var subject = result.Sources.IsEmpty ? "campaign" : "shards";
        var reasons = result.Incomplete.Concat(GapText.Remedy(result.Campaign, result.Gaps) is { } remedy ? [remedy] : []).ToList();
        reasons.AddRange(features);
        if (result.LacksRuns)
            reasons.Add($"{CampaignHeadline.Plural(result.Left.Length, "run")} not carried out");
        var problem = new XElement("error", new XAttribute("type", "incomplete"), new XAttribute("message", SanitizeXml(string.Join("; ", reasons))));
        return Suite(subject, [CreateTestCase(subject, "complete", reasons.Count == 0 ? null : problem)], 0);
    }

    private static XElement? RequiredPromises(CampaignResult result)
    {
        const string Subject = "required promises";
        var problems = PromiseRow.ListUnmet(result).ToDictionary(
            row => row.Promise.Id,
            row => new XElement(
                row.IsBroken ? "failure" : "error", new XAttribute("message", SanitizeXml($"{row.Label}: {row.Why}"))),
            StringComparer.Ordinal);
        return result.Campaign.RequiredPromises is { IsEmpty: false } ids
            ? Suite(Subject, [.. ids.Select(id => CreateTestCase(Subject, id, problems.GetValueOrDefault(id)))], 0)
            : null;
    }

    private static XElement Stage(StageReport stage)
    {
        var next = stage.Problems.Select(item => item.Next).OfType<Advice>().Take(1).SelectMany(one => one.Lines);
        var cases = stage.Checks.Select(check => CreateTestCase(stage.Name, check.Name, Report(check)));
        return Suite(stage.Name, [.. cases], 0);

        XElement? Report(StageCheck check) => check.Verdict switch
        {
            null => Skip(check.Message),
            Verdict.Valid => null,
            _ => new XElement(
                check.Verdict == Verdict.Invalid ? "failure" : "error",
                new XAttribute("message", SanitizeXml(check.Message)),
                SanitizeXml(string.Join('\n', check.Details.Concat(next)))),
        };
    }

    /// <summary>Creates a skipped, informational case for each cause's status relative to the baseline.</summary>
    private static XElement? Changes(CampaignResult result)
    {
        const string Subject = "baseline";
        return BaselineChange.Of(result) is { } change
            ? Suite(Subject, [.. change.Lines.Prepend(change.Counts).Distinct(StringComparer.Ordinal).Select(line => CreateTestCase(Subject, line, Skip("for information")))], 0)
            : null;
    }

    private static XElement Suite(string subject, ImmutableArray<CampaignOutcome> outcomes)
    {
        var checkers = outcomes.SelectMany(outcome => outcome.Judgement?.Results.Select(result => result.Checker) ?? []).Distinct(StringComparer.Ordinal);
        var seconds = outcomes.Sum(outcome => outcome.Entry.Seconds);
        return Suite(
            subject,
            [
                CarriedOut(subject, seconds, outcomes.Where(outcome => outcome.Judgement is null).Take(1).Select(Error)),
                .. checkers.Select(checker => Case(subject, checker, [.. outcomes.Where(outcome => outcome.Judgement is not null)])),
                .. Expectations(subject, outcomes),
                .. Comparisons(subject, outcomes),
            ],
            seconds);
    }

    /// <summary>Creates a case for the worst comparison of these runs with a base build, if any.</summary>
    private static IEnumerable<XElement> Comparisons(string subject, ImmutableArray<CampaignOutcome> outcomes) =>
        from worst in outcomes.Where(run => run.Comparison is not null).OrderByDescending(run => run.Verdict).Take(1)
        let kind = worst.Verdict == Verdict.Valid ? "skipped" : Kind(worst.Verdict, worst)
        let message = new XAttribute("message", SanitizeXml(OutcomeText.Reason(worst)))
        select CreateTestCase(subject, "against-base", new XElement(kind, message));

    /// <summary>
    /// Creates the JUnit test case that reports whether the runs were executed. It holds their duration, because JUnit
    /// readers sum test case times and ignore the suite's time.
    /// </summary>
    private static XElement CarriedOut(string subject, double seconds, IEnumerable<XElement> problem) =>
        new("testcase", new XAttribute("classname", subject), new XAttribute("name", "carried-out"), new XAttribute("time", Text(seconds)), problem);

    private static string Text(double seconds) => seconds.ToString("0.0", CultureInfo.InvariantCulture);

    private static XElement Suite(string subject, List<XElement> cases, double seconds) => new(
        "testsuite",
        new XAttribute("name", subject),
        new XAttribute("tests", cases.Count),
        new XAttribute("failures", cases.Count(test => test.Element("failure") is not null)),
        new XAttribute("errors", cases.Count(test => test.Element("error") is not null)),
        new XAttribute("skipped", cases.Count(test => test.Element("skipped") is not null)),
        new XAttribute("time", Text(seconds)),
        cases);

    private static XElement Skipped(string subject, string reason) => Suite(subject, [CarriedOut(subject, 0, [Skip(reason)])], 0);

    private static XElement Skip(string reason) => new("skipped", new XAttribute("message", SanitizeXml(reason)));

    private static XElement CreateTestCase(string subject, string name, XElement? problem) =>
        new("testcase", new XAttribute("classname", subject), new XAttribute("name", SanitizeXml(name)), problem);

    private static XElement Case(string subject, string checker, ImmutableArray<CampaignOutcome> outcomes)
    {
        var answers = outcomes.SelectMany(outcome => outcome.Judgement!.Results.Where(result => result.Checker == checker).Select(result => (Outcome: outcome, Result: result))).ToList();
        var (worst, answer) = answers.MaxBy(entry => entry.Result.Verdict);
        return CreateTestCase(subject, checker, answer.Verdict == Verdict.Valid ? null : Problem(Kind(answer.Verdict, worst), answer, worst));
    }

    /// <summary>Creates one case per scenario expectation, using its worst result across the runs.</summary>
    private static IEnumerable<XElement> Expectations(string subject, ImmutableArray<CampaignOutcome> outcomes) =>
        from outcome in outcomes
        where outcome is { Judgement: not null, Run.Plan.Scenario: not null }
        from expected in ExpectationOutcome.Of(outcome.Run.Plan.Scenario!, outcome.Judgement!)
        group (Outcome: outcome, Expected: expected) by expected.Expectation.Text into runs
        let worst = runs.MaxBy(run => (run.Expected.Verdict, run.Expected.Status != ExpectationStatus.Held))
        select CreateTestCase(subject, $"expectation: {runs.Key}", Problem(worst.Expected, worst.Outcome));

    private static XElement? Problem(ExpectationOutcome expected, CampaignOutcome outcome)
    {
        var message = new XAttribute("message", SanitizeXml($"{expected.StatusName}: {string.Join(", ", expected.Reasons)}"));
        return expected.Status switch
        {
            ExpectationStatus.Held => null,
            ExpectationStatus.Violated => new XElement(Kind(Verdict.Invalid, outcome), message),
            ExpectationStatus.NotReached => new XElement(Kind(Verdict.Unknown, outcome), message),
            _ => new XElement("skipped", message),
        };
    }

    /// <summary>
    /// Returns the JUnit element name for a verdict. Accepted known issues and waived items are <c>skipped</c>.
    /// </summary>
    private static string Kind(Verdict verdict, CampaignOutcome outcome) =>
        outcome.Counted < verdict || outcome.Outcome.Reason == OutcomeReason.NotTested ? "skipped"
        : verdict == Verdict.Invalid ? "failure" : "error";

    private static XElement Problem(string kind, CheckResult answer, CampaignOutcome outcome)
    {
        const int MaxFindings = 20;
        var findings = string.Join('\n', answer.Findings.Take(MaxFindings).Select(finding => ShortText.Of(finding.Message)));
        var causes =
            from cause in outcome.Judgement!.Causes
            where cause.Parts.Any(part => part.Checker == answer.Checker)
            orderby cause.Known is not null
            let item = CauseProof.Describe(cause)
            select string.Concat(ItemText.FormatWhole(item.Text, item).Select(line => $"{line}\n"));
        return new XElement(
            kind,
            new XAttribute("type", answer.Findings.FirstOrDefault()?.Kind ?? VerdictName.Of(answer.Verdict)),
            new XAttribute("message", SanitizeXml(OutcomeText.Reason(outcome))),
            SanitizeXml(string.Concat(causes.Take(MaxFindings))
                + $"{findings}\nreplay: {outcome.Run.Command}\nrun: {outcome.Entry.Folder}"));
    }

    private static XElement Error(CampaignOutcome outcome) =>
        new("error", new XAttribute("type", "suite"), new XAttribute("message", SanitizeXml(OutcomeText.Reason(outcome))), $"replay: {outcome.Run.Command}");

    /// <summary>Replaces characters that are illegal in XML with <c>?</c>.</summary>
    private static string SanitizeXml(string text) => string.Concat(text.Select(letter => XmlConvert.IsXmlChar(letter) ? letter : '?'));
}
