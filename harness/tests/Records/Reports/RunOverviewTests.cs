using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using static Elastickv.Jepsen.Harness.Tests.Records.Reports.OutcomeSample;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports;

internal sealed class RunOverviewTests
{
    [Test]
    public void Every_text_report_states_the_outcome_of_the_exit_code()
    {
        Assert.That(Texts(OnlyKnown), Has.All.Match(@"\bVALID: only known").And.All.Match("explain U-03|md#u-03"));
        Assert.That(Texts(OnlyKnown with { AcceptsKnown = false }), Has.All.Contain("INVALID: only known"));
        Assert.That(
            Texts(WithNewCause), Has.All.Contain("INVALID: 1 new cause").And.All.Match("(?s)n2 returned.*U-03"));
    }

    [Test]
    public void A_check_that_stays_open_beside_a_known_issue_is_named_with_a_next_step()
    {
        var doubt = new Finding("not-read", "no final read from n3.") { IsDoubt = true };
        var verdict = OnlyKnown with { Remaining = [Result(Verdict.Unknown, doubt, doubt)] };

        Assert.That(Texts(verdict), Has.All.Match("(?si)no final read from n3.*1 more.*next:"));
    }

    [Test]
    public void Exactly_the_unknown_outcomes_have_a_reason([Values] OutcomeReason reason)
    {
        var outcome = new RunOutcome(reason);

        Assert.That(UnknownReason.FindAll(outcome).IsEmpty, Is.EqualTo(outcome.Verdict != Verdict.Unknown));
    }

    [Test]
    public void A_reason_that_no_known_issue_accounts_for_comes_first()
    {
        var outcome = new RunOutcome(OutcomeReason.Inconclusive)
        {
            KnownCauses = [OnlyKnown.Causes[0] with { Mechanism = Cause.NodeHalted }],
            Undecided =
                [Result(Verdict.Unknown, new Finding("not-read", "down"), new Finding("unreadable", "damaged"))],
        };

        var reasons = UnknownReason.FindAll(outcome);

        Assert.That(reasons[0].Text, Does.StartWith("damaged"));
        Assert.That(reasons[1].Next, Does.Contain("known issue"));
    }

    [Test]
    public void Inconclusive_findings_are_not_counted_as_violations()
    {
        var cause = FailedRunSample.StaleRead with { Findings = 331, Parts = [new CausePart("died", "live", 8)] };

        Assert.That(
            Texts(FailedRunSample.Invalid(cause))[..2], Has.All.Contain("8 violations").And.None.Contain("331"));
    }

    [TestCase("n1 write A,n3 write B,n2 read A", "^n2 returned A .* 4.000 s.* B was acknowledged by n3 at 3.000 s")]
    [TestCase("n1 write A,n3 read B,n2 read A,n1 read B", "^n2 returned A .* B was returned by n3")]
    [TestCase("n1 write A,n2 read nil", "^n2 returned nil .* A was acknowledged by n1")]
    [TestCase("n1 write A,n1 write B,n2 read B", "^$")]
    [TestCase("n1 write A,n1 append B,n2 read A", "^$")]
    public void The_proof_blames_only_a_read_of_a_replaced_value(string calls, string expected)
    {
        var history = Sequence(calls.Split(','));

        Assert.That($"{StaleReadProof.Find(history, StaleRead(history))}", Does.Match(expected));
    }

    [Test]
    public void The_stale_read_is_listed_however_many_calls_follow_it()
    {
        var history = Sequence("n1 write A", "n1 write B", "n2 read A", "n1 read B", "n1 read B");

        Assert.That(ProvingCall.Choose(history, StaleRead(history), 2).Select(call => call.Node), Does.Contain("n2"));
    }

    [Test]
    public void An_old_run_is_not_replayed_on_the_reference_node_and_has_no_count_of_witnesses() => Assert.That(
        string.Join('\n', RunDigest.Format(Run with { Timeline = Run.Timeline[1..] }, OnlyKnown, Verdict.Valid)),
        Does.Contain("--node-binary ./elastickv").And.Contain("Checked:").And.Not.Contain("witnessed"));

    [Test]
    public void Long_text_is_cut_between_words([Range(40, 46)] int length) => Assert.That(
        TextLayout.Shorten(string.Join(' ', Enumerable.Repeat("value", 30)), length),
        Does.Match("^(value )+…( value)+$"));

    private static string[] Texts(RunVerdict verdict) =>
    [
        string.Join('\n', RunDigest.Format(Run, verdict, new RunOverview(verdict).Outcome.Verdict)),
        Summary.Of(Run, verdict),
        RunMarkdown.Format(Run, verdict),
    ];
}
