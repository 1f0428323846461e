using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tools.Sensitivity;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Sensitivity;

internal sealed class TrialChoiceTests
{
    private static readonly ImmutableArray<PlantedDefect> Known =
    [
        new("stale", "D-184", "stale-leader", "linearizable", "Reads are stale."),
        new("clear", "D-102", "rollout-quiet", "canary-scan", "Values are clear."),
        new("blind", "H-02", "rollout-quiet", "envelopes", "Nobody looks."),
    ];

    [Test]
    public void Every_defect_runs_in_its_scenario_and_a_correct_node_once_in_each()
    {
        var trials = new TrialChoice("1 2 1", Shard: null, "stale clear blind").Of(Known);

        Assert.That(trials.Select(trial => $"{trial.Row} {trial.Scenario.Name} {trial.Seed}"), Is.EqualTo(
        [
            "stale stale-leader 1", "stale stale-leader 2", "clear rollout-quiet 1", "clear rollout-quiet 2", "blind rollout-quiet 1", "blind rollout-quiet 2",
            "sound-stale-leader stale-leader 1", "sound-stale-leader stale-leader 2", "sound-rollout-quiet rollout-quiet 1", "sound-rollout-quiet rollout-quiet 2",
        ]));
    }

    [Test]
    public void Without_a_filter_the_correct_node_runs_in_every_usual_scenario() =>
        Assert.That(new TrialChoice("1", Shard: null, Only: null).Of(Known).Where(trial => trial.Defect is null).Select(trial => trial.Scenario), Is.EquivalentTo(ScenarioCatalogue.Usual));

    [Test]
    public void DefectsOnly_omits_the_correct_node() =>
        Assert.That(new TrialChoice("1", Shard: null, Only: null) { DefectsOnly = true }.Of(Known).Select(trial => trial.Row), Is.EqualTo(["stale", "clear", "blind"]));

    [TestCase("stale", "stale sound-stale-leader")]
    [TestCase("H-02,D-184", "stale blind sound-stale-leader sound-rollout-quiet")]
    [TestCase("rollout-quiet", "clear blind sound-rollout-quiet")]
    public void Trials_can_be_filtered_by_name_id_or_scenario(string only, string rows) =>
        Assert.That(string.Join(' ', new TrialChoice("1", Shard: null, only).Of(Known).Select(trial => trial.Row)), Is.EqualTo(rows));

    [Test]
    public void Shards_have_every_row_once()
    {
        var whole = new TrialChoice("1 2", Shard: null, Only: null).Of(Known);
        var parts = new[] { "1/3", "2/3", "3/3" }.SelectMany(shard => new TrialChoice("1 2", shard, Only: null).Of(Known)).ToList();

        Assert.That(parts, Is.EquivalentTo(whole));
    }

    [TestCase("one", null, null, "--seeds one")]
    [TestCase(" ", null, null, "--seeds is empty")]
    [TestCase("1", "3/2", null, "--shard 3/2")]
    [TestCase("1", "all", null, "--shard all")]
    [TestCase("1", null, "nonsense", "--only nonsense")]
    public void Invalid_seeds_shards_and_filters_are_bad_input(string seeds, string? shard, string? only, string reason) =>
        Assert.That(() => new TrialChoice(seeds, shard, only).Of(Known), Throws.TypeOf<BadInputException>().With.Message.StartsWith(reason));
}
