using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class LawfulLivesTests
{
    private static readonly List<KnownIssue> Open = [.. KnownIssueFile.ShippedIssues.Where(issue => !issue.IsFixed)];

    private static readonly string[] Changes =
        ["bootstrap", "enable-storage", "enable-raft", "rotate-storage", "rotate-raft"];

    private static readonly List<Life> Steps =
        [.. LawfulLives.ListShort([]).SelectMany(one => one.Life.ListPrefixes())];

    [TestCase("repeat *")]
    [TestCase("absent *")]
    [TestCase("absent * snapshot")]
    [TestCase("absent repeat * snapshot")]
    [TestCase("outage down *")]
    [TestCase("outage denied *")]
    [TestCase("outage slow *")]
    public void A_pull_request_lets_each_key_change_arrive_in_each_way(string arrival) => Assert.That(
        Steps.Select(life => life.Step.Name),
        Is.SupersetOf(Changes.Select(change => arrival.Replace("*", change, StringComparison.Ordinal))));

    [TestCase("lead-each")]
    [TestCase("rolling-restart")]
    [TestCase("rolling-restart rotating")]
    [TestCase("graceful-restart")]
    [TestCase("outage denied startup-rotation")]
    [TestCase("outage slow startup-rotation")]
    [TestCase("outage down restart-follower")]
    public void A_pull_request_takes_each_sequel_after_each_key_change_and_in_each_phase(string sequel)
    {
        var taken = Steps.FindAll(life => life.Step.Name == sequel);

        Assert.That(taken.Select(life => life.Stage).Distinct(), Is.EquivalentTo(["B", "BS", "BR", "BSR"]));
        Assert.That(
            taken.Select(life => life.ListPrefixes().FindLast(one => one.Step.Call is not null)!.Step.Call!.Verb)
                .Select(KeyCall.Spell).Distinct(),
            Is.EquivalentTo(Changes));
    }

    [Test]
    public void A_nightly_makes_each_change_in_each_phase_and_varies_with_its_seed()
    {
        var moments = LawfulLives.ListLong([], seed: 1).SelectMany(one => one.Life.ListPrefixes(after: 0))
            .Where(life => life.Step.Call is not null).Select(life => (life.Parent!.Stage, life.Step.Call!.Verb));

        Assert.That(moments.Distinct().Count(), Is.EqualTo(13));
        Assert.That(
            LawfulLives.ListLong([], seed: 1).Select(one => one.Text),
            Is.Not.EqualTo(LawfulLives.ListLong([], seed: 2).Select(one => one.Text)));
    }

    [Test]
    public void An_open_bug_is_met_once_and_only_at_the_end_of_a_life()
    {
        var lives = LawfulLives.ListShort(Open).ConvertAll(one => one.Life);

        Assert.That(lives, Has.Count.LessThan(25));
        Assert.That(
            lives.SelectMany(life => ListBugs(life).Union(ListBugs(LifeEndings.Complete(life)))),
            Is.EquivalentTo(["U-11", "U-131", "U-142", "U-144", "U-145", "U-146", "U-147", "U-148", "U-149"]));
        Assert.That(
            lives.Select(life => life.Step.Name == "restart-follower" ? life.Parent!.Parent! : life.Parent!)
                .SelectMany(life => life.ListPrefixes()).SelectMany(ListBugs),
            Is.Empty);

        static IEnumerable<string> ListBugs(Life life) =>
            from issue in Open
            where issue.Lives.Any(rule => !rule.Shows.IsEmpty && rule.IsTriggeredBy(life.FormatForTriggers()))
            select issue.Id;
    }

    [TestCase("cluster-vault", "outage denied rotate-storage", "U-144")]
    [TestCase("cluster-vault", "outage denied rotate-raft", null)]
    [TestCase("cluster-vault", "outage slow rotate-storage", null)]
    [TestCase("cluster", "rolling-restart rotating", "U-146")]
    [TestCase("cluster", "rotate-storage, repeat rotate-storage, rolling-restart, recover", null)]
    [TestCase("pair", "rotate-storage, recover", "U-06")]
    public void A_refusal_for_a_missing_row_is_excused_only_by_its_own_bug(string world, string steps, string? id)
    {
        var life = Life.Parse($"{world}, bootstrap, enable-storage, {steps}");

        Assert.That(
            ((string[])[LifeViolations.Stops, LifeViolations.PeerStops])
                .Select(kind => LifeBugs.Find(Open, life, $"{kind}: writer-registry has no row")?.Id)
                .FirstOrDefault(found => found is not null),
            Is.EqualTo(id));
    }

    [TestCase("lone, outage down bootstrap", "with cluster-vault")]
    [TestCase("cluster, lag 1 bootstrap", "with cluster-groups")]
    [TestCase("pair, rolling-restart", "with cluster")]
    [TestCase("cluster-vault, outage gone bootstrap", "not a step")]
    [TestCase("cluster, absent snapshot", "not a step")]
    [TestCase("cluster, rotate 0 times", "not a step")]
    public void A_step_that_does_not_fit_is_refused(string life, string remedy) =>
        Assert.That(() => Life.Parse(life), Throws.TypeOf<FormatException>().With.Message.Contains(remedy));

    [Test]
    public async Task What_timing_decides_is_neither_compared_nor_replayed()
    {
        var replayed = new List<string>();

        var report = await RunAsync((life, earlier, outcome) =>
        {
            replayed.AddRange(earlier > 0 && life is { IsTimed: true, Depth: > 0 } ? [$"{life}"] : []);
            return life.IsTimed ? outcome.Add(LifeOutcome.Answer, "Unavailable: later") : outcome;
        });

        Assert.That((report.Verdict, report.Differences.Length), Is.EqualTo((Verdict.Valid, 0)));
        Assert.That(replayed, Is.Empty);
    }

    [Test]
    public async Task One_bug_does_not_hide_another_in_the_same_life()
    {
        var report = await RunAsync((life, _, outcome) => life.Step.Name switch
        {
            "outage denied bootstrap" => outcome.Add(LifeOutcome.Status, "exits: the first"),
            "outage down rotate-storage" => outcome.Add(LifeOutcome.Status, "exits: the second"),
            _ => outcome,
        });

        Assert.That(
            report.Differences.Select(one => one.Violation),
            Is.EquivalentTo(["stops: the first", "stops: the second"]));
    }

    [Test]
    public async Task A_node_that_fails_only_at_its_second_restart_is_found()
    {
        var report = await RunAsync(When(
            life => life is { IsCluster: true, Step.Name: "recover", Parent.Step.Name: "recover" },
            LifeOutcome.Status,
            NoRow));

        Assert.That(report.Differences.Select(one => one.Life), Has.One.EndsWith("recover, recover"));
    }

    /// <summary>Compares a build with a correct one, in tier 0 and in the first lawful life.</summary>
    private static async Task<TwinReport> RunAsync(Build candidate)
    {
        await using var lane = new LifeLane(new FakeRunner(Correct), new FakeRunner(candidate));
        var comparison = new LifeComparison(Lend(lane), new([], []), TimeProvider.System)
        {
            Budget = TimeSpan.Zero,
            MayOverrun = true,
            Guards = [LawfulLives.ListShort([])[0]],
            Endings = new(asksAll: false),
        };
        return await comparison.RunAsync(new("base", "candidate", 1), CancellationToken.None);
    }
}
