using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Harness.Tests.Plans;
using static Elastickv.Jepsen.Harness.Tests.Records.Reports.FailedRunSample;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Explanations;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class BugReportTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Test]
    public void A_report_has_build_expected_observed_proof_and_the_steps_up_to_the_cause()
    {
        var report = Explain(StaleRead);

        Assert.That(
            report.Split('\n').Where(line => line.StartsWith("## ", StringComparison.Ordinal)),
            Is.EqualTo(["## Build", "## Expected", "## Observed", "## Proof", "## Steps to reproduce"]));
        Assert.That(report, Does.Contain("d9a031d").And.Contain("read r7 old").And.Contain("`kill` on n2").And.Not.Contain("`pause`"));
    }

    [Test]
    public void The_quoted_plan_can_be_replayed()
    {
        File.WriteAllText(_folder.At("quoted.json"), Explain(StaleRead).Split("```json")[1].Split("```")[0]);
        PlanFile.Write(PlanFile.Read(_folder.At("quoted.json"), PlanSample.Faults), _folder.At("again.json"));

        Assert.That(File.ReadAllText(_folder.At("again.json")), Is.EqualTo(File.ReadAllText(_folder.At("plan.json"))));
    }

    [Test]
    public void A_report_has_no_path_of_the_machine_that_made_the_run()
    {
        var message = $"open {_folder.Path}/kek, sidecar=\"/home/me/store/rollout/20261225T211508.640Z/nodes/n1/keys.json\"";

        Assert.That(
            Explain(StaleRead with { First = new Finding("k", message) }),
            Does.Contain("open kek, sidecar=\"nodes/n1/keys.json").And.Not.Contain(_folder.Path).And.Not.Contain("/home/me"));
    }

    [Test]
    public void A_report_of_many_huge_causes_fits_a_GitHub_issue() => Assert.That(Explain(Flood()), Has.Length.LessThan(65_536));

    [Test]
    public void A_halt_shows_the_admin_call_and_the_log_up_to_it_whatever_the_nodes_clock_says()
    {
        var run = HaltedRunSample.Run(_folder.Path);
        PlanFile.Write(run.Plan, run.Folder.Plan);

        Assert.That(
            BugReport.Of(run, HaltedRunSample.Result),
            Does.Contain("| n1 | bootstrap twice | no reply |").And.Contain($"noise 0-4999\n{HaltedRunSample.Halt}\n```"));
    }

    [Test]
    public void Known_issues_are_only_named_beside_a_new_cause()
    {
        var known = StaleRead with { What = "an old symptom", Known = "U-8 a-link" };

        Assert.That(Explain(known, StaleRead), Does.Not.Contain("old symptom").And.Contain("known issues: U-8."));
        Assert.That(Explain(known), Does.Contain("old symptom").And.Not.Contain("also showed"));
    }

    [Test]
    public void The_shortest_requests_replace_the_plan()
    {
        Directory.CreateDirectory(_folder.At(CauseRequests.Folder));
        File.WriteAllText(CauseRequests.Locate(_folder.Path, StaleRead), "SADD k a\nSREM k a => 1\n");

        Assert.That(
            Explain(StaleRead),
            Does.Contain("SADD k a\nSREM k a => 1\n```").And.Contain($"repro {CauseRequests.NameFile(StaleRead)}")
                .And.Not.Contain("plan.json"));
    }

    private string Explain(params Cause[] causes)
    {
        var run = Run(_folder.Path);
        PlanFile.Write(run.Plan, run.Folder.Plan);
        return BugReport.Of(run, Invalid(causes));
    }
}
