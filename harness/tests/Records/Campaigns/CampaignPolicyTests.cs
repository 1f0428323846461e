using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Harness.Tests.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

internal sealed class CampaignPolicyTests
{
    private static readonly KnownIssue Issue = new("U-1", "link") { Scenario = "own" };

    [TestCase("own", "proven node-died", "not-read", Verdict.Valid)]
    [TestCase("any", "proven node-died", "not-read", Verdict.Valid)]
    [TestCase("own", "symptom node-died", "not-read", Verdict.Valid)]
    [TestCase("any", "symptom node-died", "not-read", Verdict.Unknown)]
    [TestCase("own", "proven node-died", "bytes-unexplained", Verdict.Unknown)]
    [TestCase("own", "proven node-died", "step-not-done bootstrap", Verdict.Valid)]
    [TestCase("own", "proven node-died", "step-not-done rotate-raft", Verdict.Unknown)]
    [TestCase("own", "proven replica-stalled", "fault-not-reached overtake-snapshot", Verdict.Valid)]
    [TestCase("any", "proven write-lost", "quarantined durable", Verdict.Valid)]
    [TestCase("any", "", "fault-avoided kill", Verdict.Valid)]
    public void A_run_left_undecided_by_a_known_issue_passes_only_if_another_run_covers_its_checks(
        string name, string cause, string doubt, Verdict expected)
    {
        var run = Attempt(name, cause, doubt);

        Assert.That(
            (Gate(run).Verdict, Gate(run, Attempt("clean")).Verdict), Is.EqualTo((Verdict.Unknown, expected)));
    }

    [TestCase("silent-start", false)]
    [TestCase("format-version", false)]
    [TestCase("part-missing", false)]
    [TestCase("wrong-refusal", false)]
    [TestCase("a-future-kind", false)]
    [TestCase("not-read", true)]
    [TestCase("starved", true)]
    [TestCase("wait-expired", true)]
    [TestCase("fault-not-reached", true)]
    public void A_retry_or_a_comparison_clears_only_what_load_explains(string doubt, bool isCleared)
    {
        var (first, expected) = (Attempt("any", doubt: doubt), isCleared ? Verdict.Valid : Verdict.Unknown);
        var compared = Attempt("any", "proven write-lost", doubt) with { Comparison = new(Verdict.Valid, "", []) };

        Assert.That(first.IsWorthRepeating, Is.EqualTo(isCleared));
        Assert.That(Gate(first, Attempt("any")).Verdict, Is.EqualTo(expected));
        Assert.That(compared.Verdict, Is.EqualTo(expected));
    }

    [TestCase("U-10", ExpectedResult = true)]
    [TestCase("L-01", ExpectedResult = false)]
    public bool A_missing_tool_is_waived_only_while_a_bug_rules_out_its_fault(string open)
    {
        var issues = KnownIssueFile.ReadShipped().RemoveAll(issue => issue.Id != open);
        var gate = new Campaign("gate", IsComplete: true, []) { KnownIssues = issues, AcceptsKnown = true };
        return gate.WaiveLacks([new(UntestedReason.Unavailable, "admin-forged", "")]).Waivers.Names.Count == 1;
    }

    [Test]
    public void A_repeat_does_not_erase_a_stop_that_no_capture_proves()
    {
        var first = Attempt("any", "proven node-died", "mostly-excused the stop of n1");

        Assert.That(
            (Gate(first, Attempt("any")).Verdict, first.IsWorthRepeating), Is.EqualTo((Verdict.Unknown, false)));
    }

    [TestCase("own", ExpectedResult = false)]
    [TestCase("any", ExpectedResult = true)]
    public bool A_run_that_a_known_issue_cut_short_is_repeated_unless_it_is_its_scenario(string name) =>
        Attempt(name, "proven node-died", "not-read").IsWorthRepeating;

    [Test]
    public void A_scenario_that_lost_its_faults_is_listed_as_not_tested()
    {
        var gate = Gate(Attempt("lost", doubt: "fault-avoided kill"), Attempt("clean"));

        Assert.That(gate.Final[0].Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(gate.Gaps.Select(gap => gap.Item.Name), Is.EqualTo(["lost", "kill"]));
    }

    [Test]
    public void A_scenario_that_lost_its_faults_is_also_listed_if_a_known_issue_cut_it_short()
    {
        var run = Attempt("lost", "proven node-died", "not-read");
        var results = run.Judgement!.Results.AddRange(VerdictSample.Of("", "fault-avoided kill").Results);

        var gate = Gate(run with { Judgement = run.Judgement with { Results = results } }, Attempt("clean"));

        Assert.That(gate.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(gate.Gaps.Select(gap => gap.Item.Name), Does.Contain("lost"));
    }

    [TestCase("rewrap-keys", UntestedReason.Unsupported, true, ExpectedResult = true)]
    [TestCase("rewrap-keys", UntestedReason.Unsupported, false, ExpectedResult = false)]
    [TestCase("rewrap-keys", UntestedReason.Unavailable, true, ExpectedResult = false)]
    [TestCase("rotate-raft", UntestedReason.Unsupported, true, ExpectedResult = false)]
    public bool A_lack_is_waived_if_it_is_declared_accepted_and_confirmed(string name, UntestedReason why, bool accepts)
    {
        var gate = new Campaign("gate", IsComplete: true, [])
        {
            KnownIssues = [Issue with { Lacks = ["rewrap-keys"] }],
            AcceptsKnown = accepts,
        };
        return !gate.WaiveLacks([new Untested(why, name, "why")]).Waivers.Names.IsEmpty;
    }

    [TestCase("not-read", true, 1, ExpectedResult = Verdict.Unknown)]
    [TestCase("not-read", true, 3, ExpectedResult = Verdict.Valid)]
    [TestCase("not-read", false, 1, ExpectedResult = Verdict.Valid)]
    [TestCase("quarantined durable", false, 1, ExpectedResult = Verdict.Unknown)]
    [TestCase("quarantined durable", false, 3, ExpectedResult = Verdict.Valid)]
    public Verdict A_single_group_run_does_not_cover_the_checks_of_a_multi_group_run(string doubt, bool isGate, int groups)
    {
        var gate = Gate(WithGroups(Attempt("any", "proven node-died", doubt), 3), WithGroups(Attempt("clean"), groups));

        return new CampaignResult(gate.Campaign with { IsComplete = isGate }, gate.Outcomes).Verdict;
    }

    [TestCase(1, ExpectedResult = Verdict.Valid)]
    [TestCase(2, ExpectedResult = Verdict.Unknown)]
    public Verdict Outside_the_gate_a_stopped_run_is_finished_and_listed(int count)
    {
        var stopped = Enumerable.Range(0, count).Select(at => Attempt($"run{at}", "proven node-died", "not-read"));
        var gate = Gate([.. stopped, WithGroups(Attempt("clean"), 3)]);
        var night = new CampaignResult(gate.Campaign with { IsComplete = false }, gate.Outcomes);

        Assert.That((night.Final[0].IsWorthRepeating, night.Gaps.Single().Item.Name), Is.EqualTo((false, "durable")));
        return night.Verdict;
    }

    [Test]
    public void A_stopped_run_is_not_repeated_once_another_has_decided_its_checks() => Assert.That(
        Gate(Attempt("any", "proven node-died", "not-read"), Attempt("clean")).Final[0].IsWorthRepeating, Is.False);

    [TestCase(5, ExpectedResult = Verdict.Unknown)]
    [TestCase(30, ExpectedResult = Verdict.Valid)]
    public Verdict The_gate_needs_a_minimum_decided_share_of_a_mostly_explained_workload(int decided)
    {
        var run = Attempt("own", "proven stale-read", "mostly-excused bank");
        var share = new DecidedShare("bank", "reads", decided, Failed: 0, Excused: 100 - decided, Skipped: 0);

        return Gate(run with { Judgement = run.Judgement! with { Shares = [share] } }).Verdict;
    }

    [TestCase("backup", "--pins=1", "", ExpectedResult = Verdict.Valid)]
    [TestCase("backup", "--other", "", ExpectedResult = Verdict.Unknown)]
    [TestCase("other", "--pins=1", "", ExpectedResult = Verdict.Unknown)]
    [TestCase("other", "--other", "flag:pins", ExpectedResult = Verdict.Valid)]
    public Verdict A_new_flag_fails_only_a_gate_that_neither_saw_nor_waived_it(string name, string flag, string waiver)
    {
        var run = Attempt(name);
        var plan = run.Run.Plan with { Settings = run.Run.Plan.Settings with { NodeArgs = [flag] } };
        var gate = Gate(run with { Run = run.Run with { Plan = plan } });
        var features = InventoryFile.Parse("""[{ "flag": "pins", "tested-by": "backup" }]""", "formats.json")
            .Apply(() => NewFeatures.Find(["raftId", "pins"], [], ["RaftAdmin.Status"], FeatureSurvey.Empty));
        var campaign = gate.Campaign with { Unsupported = [.. features], Waivers = new([waiver]) };

        Assert.That((gate with { Campaign = campaign with { IsComplete = false } }).Verdict, Is.EqualTo(Verdict.Valid));
        return (gate with { Campaign = campaign }).Verdict;
    }

    [TestCase("autoSplit", "MigrationV4.RetireSourceBracket", ExpectedResult = Verdict.Valid)]
    [TestCase("snapshotOffloadSSEKMSKeyId", "Admin.BeginBackup", ExpectedResult = Verdict.Valid)]
    [TestCase("kekCache", "Admin.BeginBackup", ExpectedResult = Verdict.Unknown)]
    [TestCase("autoSplit", "EncryptionAdmin.Forget", ExpectedResult = Verdict.Unknown)]
    public Verdict Only_new_flags_and_calls_of_encryption_hold_up_the_gate(string flag, string call)
    {
        var gate = Gate(Attempt("any"));
        var found = NewFeatures.Find(
            [flag, "storageOnly"], ["kekCache", "snapshotOffloadSSEKMSKeyId"], [call], FeatureSurvey.Empty);

        Assert.That(found.Count(item => item.Reason == UntestedReason.LeftOut), Is.EqualTo(1));
        return (gate with { Campaign = gate.Campaign with { Unsupported = [.. found] } }).Verdict;
    }

    [TestCase("retire", true, ExpectedResult = Verdict.Valid)]
    [TestCase("retire", false, ExpectedResult = Verdict.Unknown)]
    [TestCase("rewrap", false, ExpectedResult = Verdict.Valid)]
    public Verdict A_declared_operation_must_succeed_even_if_its_step_is_waived(string declared, bool succeeds)
    {
        var run = Attempt("any");
        var plan = PlanSample.Of(PlanSample.Rollout(RolloutAction.RetireRaft, new()));
        var step = run.Judgement!.Results[0] with
        {
            NotTested = succeeds ? [] : [new(UntestedReason.NotReached, RolloutAction.RetireRaft, "refused")],
        };
        var gate = Gate(run with
        {
            Run = run.Run with { Plan = plan with { Settings = plan.Settings with { Features = [declared] } } },
            Judgement = run.Judgement with { Results = [step] },
        });

        return (gate with { Campaign = gate.Campaign with { Waivers = new([RolloutAction.RetireRaft]) } }).Verdict;
    }

    [Test]
    public void A_declared_feature_that_the_build_lacks_is_no_pass_and_is_named_with_its_remedy()
    {
        var gate = Gate(Attempt("any"));
        var lack = UntestedFeatures.Create(Feature.WriteBudget, "its help lists no --budget");

        var result = gate with { Campaign = gate.Campaign with { IsComplete = false, Unsupported = [lack] } };

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(
            CampaignConclusion.Of(result, "."), Does.Contain("write-budget never succeeded: its help lists no"));
    }

    private static CampaignOutcome WithGroups(CampaignOutcome attempt, int groups)
    {
        var plan = attempt.Run.Plan with { Settings = attempt.Run.Plan.Settings with { Groups = groups } };
        return attempt with { Run = attempt.Run with { Plan = plan } };
    }

    private static CampaignOutcome Attempt(string name, string cause = "", string doubt = "") =>
        CampaignSample.Outcome(CampaignSample.Scenario(name), Verdict.Valid) with
        {
            Judgement = VerdictSample.Of(cause, doubt),
            AcceptsKnown = true,
            KnownIssues = [Issue],
        };

    private static CampaignResult Gate(params CampaignOutcome[] attempts)
    {
        var campaign = new Campaign("gate", IsComplete: true, [.. attempts.Select(attempt => attempt.Run)]);
        return new CampaignResult(campaign with { AcceptsKnown = true, KnownIssues = [Issue] }, [.. attempts]);
    }
}
