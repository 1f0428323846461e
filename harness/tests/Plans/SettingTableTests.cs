using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Harness.Tests.Plans;

internal class SettingTableTests
{
    private static readonly PlanSettings Usual = new()
    {
        Nodes = 3,
        TimeLimit = TimeSpan.FromSeconds(10),
        Rate = 10,
        Concurrency = 3,
        Workload = "registers",
        Faults = [],
        SnapshotCount = 100,
    };

    private static readonly HashSet<string> AllFlags =
        [.. SettingTable.Shipped.SelectMany(row => row.Args).Select(SettingRow.FlagOf)];

    [Test]
    public void Every_row_is_drawn_and_nodes_differ_only_where_they_may()
    {
        var rows = Draw(Usual with { Groups = 2 }, AllFlags).SelectMany(plan => plan.NodeSettings).ToList();

        Assert.That(rows.Select(row => row.Name).Distinct(), Is.EquivalentTo(SettingTable.Shipped.Select(row => row.Name)));
        Assert.That(rows.Where(row => row.AllNodes).SelectMany(row => row.Nodes), Is.Empty);
        Assert.That(rows.Where(row => !row.AllNodes).Select(row => row.Nodes.Length).Distinct(), Is.EquivalentTo(new[] { 1, 2, 3 }));
    }

    [Test]
    public void No_two_rows_of_a_plan_set_the_same_flag_or_variable()
    {
        foreach (var plan in Draw(Usual, AllFlags))
            Assert.That(plan.NodeSettings.SelectMany(row => row.Knobs), Is.Unique);
    }

    [Test]
    public void A_row_is_not_drawn_if_it_is_avoided_lacks_its_flag_or_would_override_the_user()
    {
        var given = Usual with
        {
            Avoid = [new Avoidance { Settings = ["no-pre-vote"] }],
            NodeEnv = Usual.NodeEnv.Add("ELASTICKV_PEBBLE_CACHE_MB", "64"),
        };

        var names = Draw(given, ["tsoEnabled"]).SelectMany(plan => plan.NodeSettings).Select(row => row.Name).ToHashSet();

        Assert.That(names, Does.Contain("tso"));
        Assert.That(names.Intersect(["no-pre-vote", "small-cache", "tso-unbatched", "leader-balance"]), Is.Empty);
    }

    [Test]
    public void Only_the_nodes_of_a_row_get_it_and_a_stored_plan_keeps_it_whole()
    {
        var row = SettingTable.Shipped.Single(one => one.Name == "small-upload-budget") with { Nodes = ["n2"] };
        var plan = new Plan { Version = Plan.CurrentVersion, Seed = 1, Settings = Usual with { NodeSettings = [row] }, Steps = [] };

        var read = PlanFile.Parse(PlanFile.Bytes(plan), "plan.json", []).Settings;

        Assert.That(read.Tuning.OptionsOf("n1"), Is.Empty);
        Assert.That(read.Tuning.OptionsOf("n2").Single().Variables, Is.EqualTo(row.Env));
        Assert.That(read.NodeSettings.Single().Allows, Is.EqualTo(row.Allows));
    }

    [Test]
    public void A_row_of_the_user_replaces_the_shipped_one()
    {
        var own = Usual with { UserSettings = Read("""[{ "name": "tso", "args": ["--other"] }]""") };

        Assert.That(SettingTable.Add(own, "tso").NodeSettings.Single().Args, Is.EqualTo(new[] { "--other" }));
    }

    [TestCase("""[{ "name": "x" }]""", "args or env")]
    [TestCase("""[{ "name": "x", "args": ["-a"], "log": "(" }]""", "regular expression")]
    [TestCase("""[{ "name": "x", "args": ["-a"], "allows": { "a": "fine" } }]""", "allows")]
    [TestCase("""[{ "name": "x", "arg": ["-a"] }]""", "arg")]
    [TestCase("""[{ "name": "x", "args": ["-a"], "files": { "../kek": "" } }]""", "plain name")]
    [TestCase("""[{ "name": "x", "args": ["-a"], "files": { "/a": "" } }]""", "plain name")]
    [TestCase("""[{ "name": "x", "args": ["-a"], "files": { "": "" } }]""", "plain name")]
    [TestCase("[null]", "no list of settings")]
    [TestCase("null", "no list of settings")]
    public void A_wrong_file_is_refused(string text, string reason) =>
        Assert.That(() => Read(text), Throws.TypeOf<PlanException>().With.Message.Contains(reason));

    private static ImmutableArray<SettingRow> Read(string text)
    {
        using var folder = TemporaryFolder.Create("test");
        var path = Path.Combine(folder.Path, "settings.json");
        File.WriteAllText(path, text);
        return SettingTable.Read(path);
    }

    private static IEnumerable<PlanSettings> Draw(PlanSettings given, HashSet<string> flags) =>
        Enumerable.Range(0, 200).Select(seed => SettingTable.Draw(given, flags, new SeededRandom((ulong)seed)));
}
