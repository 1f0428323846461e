using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports;
using static Elastickv.Jepsen.Harness.Tests.Records.Reports.FailedRunSample;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports;

internal sealed class RunDigestTests
{
    [Test]
    public void A_cause_shows_its_description_node_preceding_fault_and_proof() => Assert.That(
        string.Join('\n', Format(StaleRead)),
        Does.Contain("a stale read").And.Contain("node n2").And.Contain("kill n2").And.Contain("r7 went back").And.Contain("read r7 old")
            .And.Contain("fault-0").And.Contain("/store/run/report.html").And.Contain("--plan /store/run/plan.json --node-binary"));

    [Test]
    public void Any_number_of_huge_causes_fits_and_the_first_keeps_the_end_of_its_proof([Values(1, 2, 5, 60)] int count)
    {
        var lines = Format(Flood()[..count]);

        Assert.Multiple(() =>
        {
            Assert.That(lines, Has.Count.LessThanOrEqualTo(RunDigest.MaxLines));
            Assert.That(lines.Max(line => line.Length), Is.LessThanOrEqualTo(TextLayout.Width));
            Assert.That(string.Concat(lines).Any(char.IsControl), Is.False);
            Assert.That(string.Concat(lines.SkipWhile(line => !line.Contains("proof:", StringComparison.Ordinal)).Take(4)), Does.Contain("root cause"));
            Assert.That(lines[^1], Does.StartWith("INVALID"));
        });
    }

    [Test]
    public void A_new_cause_comes_before_known_ones() => Assert.That(
        Format([.. Enumerable.Repeat(StaleRead with { What = "old", Known = "U-01 link" }, 20), StaleRead])[0],
        Does.EndWith("a stale read"));

    [Test]
    public void A_cause_on_a_disk_names_its_place_and_the_faults_before_its_capture()
    {
        var finding = new Finding("leak", "cleartext") { Node = "n2", Capture = "f1-kill", File = "wal/0.wal", Offset = 77 };

        Assert.That(
            string.Join('\n', Format(new Cause("cleartext", "a leak", finding, 1))),
            Does.Contain("captures/f1-kill/n2/wal/0.wal, offset 77").And.Contain("kill n2").And.Not.Contain("bootstrap").And.Not.Contain("pause"));
    }

    [Test]
    public void The_last_line_has_the_verdict_of_the_exit_code() => Assert.That(
        RunDigest.Format(Run(), Invalid(StaleRead with { Known = "U-07 link" }), Verdict.Valid)[^1],
        Does.StartWith("VALID").And.Contain("--accept-known").And.Contain("seed 7"));

    [Test]
    public void A_valid_run_counts_what_was_witnessed_and_hides_what_does_not_apply()
    {
        var scan = new CheckResult("canary-scan", Verdict.Valid, [], Invalid().Results[0].Looked.Add("bytes", 12_000_000))
        {
            NotTested = [new Untested(UntestedReason.NotApplicable, "envelopes", "why")],
        };

        Assert.That(
            string.Join('\n', RunDigest.Format(Run() with { Timeline = [] }, new RunVerdict([scan]), Verdict.Valid)),
            Does.Match(@"1 successful.* 0 witnessed.* 0 rollout.* 12\.0 MB").And.Not.Contain("envelopes"));
    }

    [Test]
    public void The_summary_escapes_the_text_of_a_scenario()
    {
        var plan = Run().Plan with { Scenario = new("mine", [], [new("a\e[31m\n::error::b", ["c"])]) };

        Assert.That(Summary.Of(Run() with { Plan = plan }, Invalid()), Does.Contain(@"a\u001b[31m\u000a::error::b"));
    }

    [TestCase(true, false, "(seed 7)", "elastickv (commit d9a031d)")]
    [TestCase(true, true, "[not the recorded build]", "elastickv (commit d9a031d)")]
    [TestCase(false, false, "[reference node]", "Did you forget --node-binary")]
    [TestCase(false, true, "[reference node, not the recorded build]", "/home/me/elastickv")]
    public void The_tested_build_is_shown_next_to_the_verdict(bool isNamed, bool isOtherBuild, string end, string notice)
    {
        var own = Run().Subject with { KnownIssues = "elastickv" };
        var run = Run() with { Subject = own with { IsNamed = isNamed, RecordedOn = isOtherBuild ? own : null } };

        var lines = RunDigest.Format(run, Invalid(StaleRead), Verdict.Invalid);

        Assert.That(lines[^1], Does.EndWith(end));
        Assert.That(lines.TakeLast(3), Has.Some.Contain(notice));
        Assert.That(Summary.Of(run, Invalid(StaleRead)).Split('\n')[..3], Has.Some.Contain(notice));
    }

    [Test]
    public void A_misspelt_signature_is_pointed_out()
    {
        var run = Run() with { KnownIssues = [new("EK-2", "") { Signature = ["staleread"] }] };

        Assert.That(
            RunDigest.Format(run, Invalid(StaleRead with { Signature = "stale-read" }), Verdict.Invalid),
            Has.One.Match("^No match: +EK-2.*did you mean stale-read"));
    }

    private static IReadOnlyList<string> Format(params Cause[] causes) => RunDigest.Format(Run(), Invalid(causes), Verdict.Invalid);
}
