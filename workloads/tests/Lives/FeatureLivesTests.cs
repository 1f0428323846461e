using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class FeatureLivesTests
{
    private static readonly TwinReport Empty = new("base", "candidate", 1);

    [Test]
    public void A_build_without_the_features_gets_no_case_and_no_doubt()
    {
        var lives = new FeatureLives(FeatureSurvey.Empty);

        Assert.That(lives.Cases, Is.Empty);
        Assert.That(lives.AddTo(Empty).Doubts, Is.Empty);
    }

    [Test]
    public void A_build_with_all_features_gets_every_case() =>
        Assert.That(Create([.. Feature.All]).Cases, Is.EqualTo(FeatureLives.All));

    [Test]
    public void Each_feature_alone_has_cases_in_which_it_can_succeed(
        [ValueSource(typeof(Feature), nameof(Feature.All))] Feature feature)
    {
        var lives = Create(feature);
        Assert.That(lives.AddTo(Empty).Doubts, Has.One.Contain("no life got that far"));

        foreach (var life in lives.Cases.SelectMany(one => one.Life.ListPrefixes()))
            lives.Add(life, Answer(LifeOutcome.Accepted));

        Assert.That(lives.AddTo(Empty).Doubts, Is.Empty);
    }

    [TestCase("FailedPrecondition: key in use")]
    [TestCase(LifeOutcome.Unimplemented)]
    public void A_retirement_that_is_always_refused_is_no_pass(string refusal)
    {
        var lives = Create(Feature.Retire, Feature.Rewrite);

        foreach (var life in lives.Cases.SelectMany(one => one.Life.ListPrefixes()))
            lives.Add(life, Answer(life.Step.Verb == "retire-storage" ? refusal : LifeOutcome.Accepted));

        Assert.That(
            lives.AddTo(Empty).Doubts,
            Has.Exactly(1).Items.And.One.StartsWith("retire-storage").And.One.Contain(refusal));
    }

    [TestCase(LifeOutcome.Accepted, ExpectedResult = Verdict.Valid)]
    [TestCase("FailedPrecondition: not yet", ExpectedResult = Verdict.Unknown)]
    public async Task<Verdict> Against_a_base_without_it_a_rewrap_needs_no_approval_but_must_succeed(string reply)
    {
        var lacking = When(
            life => life.Step.Verb == "rewrap" || life.Step.Start?.Change.Keks is not null,
            LifeOutcome.Answer,
            LifeOutcome.Unimplemented);
        var gaining = When(life => life.Step.Verb == "rewrap", LifeOutcome.Answer, reply);
        await using var lane = new LifeLane(new FakeRunner(lacking), new FakeRunner(gaining));
        var lives = Create(Feature.Rewrap);
        var comparison = new LifeComparison(Lend(lane), new([], []), TimeProvider.System)
        {
            Budget = TimeSpan.Zero,
            MayOverrun = true,
            Features = lives,
            Guards = [.. lives.Cases],
        };

        var report = await comparison.RunAsync(Empty with { AllowsChanges = true }, default);

        Assert.That(report.Differences.Select(report.Label), Is.Not.Empty.And.All.EqualTo("new"));
        return report.Verdict;
    }

    [Test]
    public void A_declared_feature_that_cannot_be_used_is_a_doubt_with_its_remedy()
    {
        var lacks = FeatureSurvey.Empty.Lacks.Add(Feature.Rewrap, "no such call");
        var lives = new FeatureLives(new() { Expected = [Feature.Rewrap], Lacks = lacks });

        Assert.That(lives.Cases, Is.Empty);
        Assert.That(lives.AddTo(Empty).Doubts, Is.EqualTo(["rewrap never succeeded: no such call"]));
    }

    [Test]
    public void Each_case_can_be_written_as_a_life() => Assert.That(
        FeatureLives.All.Select(one => $"{Life.Parse($"{one.Life}")}"),
        Is.EqualTo(FeatureLives.All.Select(one => $"{one.Life}")));

    [TestCase("verify-backup write", "is no damage")]
    [TestCase("retire-raft prepard", "did you mean retire-raft prepared?")]
    public void A_wrong_step_gets_a_remedy(string step, string remedy) =>
        Assert.That(() => LifeSteps.Find(step), Throws.TypeOf<FormatException>().With.Message.Contains(remedy));

    private static FeatureLives Create(params Feature[] features) => new(new() { Expected = [.. features] });

    private static LifeOutcome Answer(string reply) => new LifeOutcome().Add(LifeOutcome.Answer, reply);
}
