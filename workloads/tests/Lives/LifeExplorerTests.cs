using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class LifeExplorerTests
{
    private static readonly List<(Life Life, int Tier)> Explored = Explore(seed: 1);

    /// <summary>These orders of steps exposed slips and bad fixes that a pull request's scenarios missed.</summary>
    [TestCase(1, "^lone BR:.*old sidecar <[write ]*restart[write ]*>$")]
    [TestCase(0, "^pair.*restart rotating$")]
    [TestCase(1, "^lone BS:.*restart rotating, write$")]
    [TestCase(1, "^lone BS:.*rotate-raft, write, restart$")]
    [TestCase(2, "^lone.*rotate-raft.*enable-raft.*restart")]
    [TestCase(0, "old sidecar.store <[write ]*restart[write ]*>$")]
    [TestCase(1, "stall enable-raft cancel enable-storage$")]
    [TestCase(1, "stall enable-raft send register$")]
    [TestCase(0, "enable-raft.*join$")]
    [TestCase(0, "enable-raft, restart, replace$")]
    [TestCase(0, "enable-raft, join colliding$")]
    [TestCase(1, "pair, restart without enabled.kekFile.sidecarPath, bootstrap$")]
    [TestCase(0, "^lone BSR:.*delete store.log$")]
    [TestCase(1, "pair, restart without enabled, bootstrap, enable-storage$")]
    [TestCase(0, "other-ids.*restart$")]
    [TestCase(0, "rewrite.*retire-storage$")]
    [TestCase(0, "rewrap.*restart next-kek$")]
    [TestCase(0, "stop-follower, rotate-raft, snapshot, restart$")]
    public void An_important_order_is_reached_early(int tier, string pattern) => Assert.That(
        Explored.First(one => UserPatterns.Get(pattern)
            .IsMatch($"{one.Life.World} {one.Life.Stage}: {one.Life.FormatForTriggers()}")).Tier,
        Is.LessThanOrEqualTo(tier));

    [Test]
    public void Every_step_that_follows_a_running_node_is_taken() => Assert.That(
        LifeSteps.All.Except(Explored.Select(one => one.Life.Step)).Select(step => step.Name),
        Has.All.Match("^(retry|undo|edit storage-key-unset|restart rotating without .*)$"));

    [Test]
    public void The_first_three_tiers_fit_in_a_pull_request()
    {
        Assert.That(Explored.Count(one => one.Tier == 0), Is.LessThan(250));
        Assert.That(Explored.Count(one => one.Tier <= 2), Is.LessThan(3500));
    }

    [Test]
    public void Each_life_is_new_and_has_at_most_one_fault()
    {
        Assert.That(Explored.Select(one => $"{one.Life}"), Is.Unique);
        Assert.That(Explored.Max(one => one.Life.ListPrefixes().Count(life => life.Step.IsFault)), Is.EqualTo(1));
    }

    [Test]
    public void A_refused_start_is_undone_at_once_and_retried_later()
    {
        var explorer = new LifeExplorer(1);
        explorer.Add(Life.Parse("lone, write, delete log"), exit: "no log", lane: this);

        Assert.That(explorer.Take(0, this).Select(life => life.LastStep), Is.EqualTo(["undo"]));
        Assert.That(explorer.Take(2, this).Select(life => life.LastStep), Does.Contain("retry"));
    }

    [TestCase("lone", ExpectedResult = false)]
    [TestCase("pair", ExpectedResult = true)]
    public bool Only_the_lives_of_a_pair_are_handed_out_one_by_one(string world)
    {
        var explorer = new LifeExplorer(1);
        explorer.Add(Life.Parse($"{world}, bootstrap"), exit: null, lane: this);

        var batches = Enumerable.Range(0, 20).Select(_ => explorer.Take(2, this).Count);

        return batches.Max() == 1;
    }

    [TestCase("START lone\nSTEP reboot", "not a step")]
    [TestCase("START lone\nSTEP old store @1", "from @0 to @0")]
    [TestCase("START lone\nSTEP old store", "earlier step")]
    [TestCase("START lone\nSTEP restart @0", "leave out the @")]
    [TestCase("START lone\nSTEP lead", "with pair")]
    [TestCase("START lone\nSTEP undo", "after a step")]
    [TestCase("START lone\nSTEP entry bootstrap intact", "after the step stop")]
    [TestCase("START lone\nSTEP stop\nSTEP write", "after the step start")]
    [TestCase("START lone\nSTEP call add group=2", "with groups")]
    public void A_wrong_life_in_a_file_is_refused(string rows, string message) => Assert.That(
        () => RequestFile.Parse($"protocol admin\n{rows} => {{}}\n", "life.txt"),
        Throws.TypeOf<MalformedInputException>().With.Message.Contains(message));

    /// <summary>Explores a node that accepts every valid step, and refuses most faults.</summary>
    private static List<(Life Life, int Tier)> Explore(ulong seed)
    {
        var (explorer, all) = (new LifeExplorer(seed), new List<(Life, int)>());
        var batch = Life.Worlds.Select(Life.Parse).ToList();
        for (var tier = 0; tier <= 2; batch = explorer.Take(tier, all))
        {
            tier += batch is [] ? 1 : 0;
            foreach (var first in batch)
            {
                for (var life = first; life is not null; life = LifeOffers.FindFollowUp(life))
                {
                    all.Add((life, tier));
                    if (life is { Step.IsFault: true, HasKeys: true })
                        break;
                    explorer.Add(life, exit: null, lane: all);
                }
            }
        }

        return all;
    }
}
