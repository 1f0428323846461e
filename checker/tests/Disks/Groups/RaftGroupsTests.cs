using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Groups;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class RaftGroupsTests
{
    private readonly ForgedGroups _cluster = new();

    [TestCase("n1", "default")]
    [TestCase("n1/group-1 n1/group-10 n1/group-2", "1 default, 2, 10")]
    [TestCase("n1/group-0 n1/group-1", "0, 1 default")]
    [TestCase("n1 n1/group-0", "default, 0")]
    [TestCase("group-2 group-3", "2, 3")]
    [TestCase("group-x", "default")]
    public void Groups_are_found_by_their_folders(string folders, string expected)
    {
        var disk = folders.Split(' ').Aggregate(new Disk("n1"), (all, folder) => all.With($"{folder}/fsm.db/LOCK", []));

        var groups = new RaftGroups(Sketch.RunOf(disk.Image)).All;

        var found = groups.Select(group => $"{group.Id} {(group.IsDefault ? "default" : "")}".Trim());
        Assert.That(string.Join(", ", found), Is.EqualTo(expected));
    }

    [Test]
    public void A_lowest_group_above_1_is_the_default_if_it_holds_the_registry()
    {
        var disk = new Disk("n1")
            .With("n1/group-5/fsm.db/000004.log", Sketch.StoreLog(4, 1, Sketch.Writer(1, "n1")))
            .With("n1/group-6/fsm.db/LOCK", []);

        Assert.That(DiskFacts.Of(Sketch.RunOf(disk.Image)).DefaultGroup, Is.EqualTo(5));
    }

    [Test]
    public void A_correct_cluster_is_valid_and_its_Raft_logs_are_reported_as_readable()
    {
        var results = DiskAudit.Run(_cluster.Run(), CancellationToken.None);

        Assert.Multiple(() =>
        {
            Assert.That(results.SelectMany(result => result.Findings).Said(), Is.Empty);
            Assert.That(results.Single(result => result.Checker == "envelopes").Looked["opened-rows"], Is.EqualTo(12));
            Assert.That(results.Single(result => result.Checker == "replicas").Looked["state-pairs"], Is.EqualTo(3));
            Assert.That(
                results.SelectMany(result => result.NotTested).Select(gap => (gap.Reason, gap.Name)),
                Has.One.EqualTo((UntestedReason.Unsupported, "raft-envelope")));
        });
    }

    [Test]
    public void Cleartext_after_the_cutover_is_found_in_another_group_with_and_without_the_values()
    {
        _cluster.Write(3, "leak", Phase.RotatedStorage, key: 0);

        var found = Findings(_cluster.Run() with { Canaries = [] });

        Assert.Multiple(() =>
        {
            Assert.That(Kinds(_cluster.Run()), Is.EquivalentTo(["canary-leak", "clear-after-cutover"]));
            Assert.That(found.Select(one => (one.Kind, one.Node, one.File)), Is.EqualTo(new[]
            {
                ("clear-after-cutover", "n1", "data/n1/group-3/fsm.db/000004.log"),
                ("clear-after-cutover", "n2", "data/n2/group-3/fsm.db/000004.log"),
            }));
            Assert.That(found[0].Message, Does.StartWith("group 3: "));
        });
    }

    [Test]
    public void A_return_to_the_old_key_is_found_in_another_group()
    {
        _cluster.Write(2, "late", Phase.RotatedStorage, key: 1);

        Assert.That(Kinds(_cluster.Run()), Is.EqualTo(["rotated-key-used"]));
    }

    [Test]
    public void A_nonce_shared_between_groups_is_found()
    {
        _cluster.Write(2, "one", Phase.RotatedStorage, key: 3, counter: 1000);
        _cluster.Write(3, "other", Phase.RotatedStorage, key: 3, counter: 1000);

        var found = Findings(_cluster.Run());

        Assert.That(found.Select(one => one.Kind), Is.EqualTo(["nonce-reused", "nonce-reused"]));
        Assert.That(found[0].Message, Does.Contain("n1/group-2/").And.Contain("n1/group-3/"));
    }

    [Test]
    public void A_key_is_required_only_of_its_own_group()
    {
        _cluster.Write(2, "lost", Phase.RotatedStorage, key: 3, storedOn: ["n1"]);
        _cluster.Write(2, "later2", Phase.RotatedStorage, key: 3);
        _cluster.Write(3, "later3", Phase.RotatedStorage, key: 3);

        Assert.That(
            Findings(_cluster.Run()).Select(one => (one.Kind, one.Node, one.Message[..7])),
            Is.EqualTo(new[] { ("lost-value", "n2", "group 2"), ("replica-differs", "n1", "group 2") }));
    }

    [Test]
    public void A_key_that_no_group_holds_is_inconclusive()
    {
        _cluster.Write(2, "lost", Phase.RotatedStorage, key: 3, storedOn: []);
        _cluster.Write(2, "later", Phase.RotatedStorage, key: 3);

        Assert.That(Findings(_cluster.Run()).Select(one => (one.Key, one.IsDoubt)), Is.EqualTo(new[] { ("lost", true) }));
    }

    [TestCase(false, ExpectedResult = new[] { "lost-version", "stale-value" })]
    [TestCase(true, ExpectedResult = new string[0])]
    public string[] An_acknowledged_value_may_be_absent_only_while_its_key_is_locked(bool isLocked)
    {
        if (isLocked)
            _cluster.Lock(2, "a2");
        _cluster.Write(2, "a2", Phase.RotatedStorage, key: 3, storedOn: []);
        _cluster.Write(2, "later", Phase.RotatedStorage, key: 3);

        return Kinds(_cluster.Run());
    }

    [Test]
    public void A_group_that_is_missing_from_one_disk_is_inconclusive() => Assert.That(
        Kinds(_cluster.Run((node, group) => (node, group) != ("n2", 3))), Is.EqualTo(["nothing-read?", "nothing-compared?"]));

    [Test]
    public void A_copy_without_the_default_group_is_inconclusive() =>
        Assert.That(Kinds(_cluster.Run((_, group) => group > 1) with { Canaries = [] }), Is.EqualTo(["control-dark?"]));

    [Test]
    public void Other_groups_are_inconclusive_once_the_raft_envelope_is_enabled()
    {
        _cluster.RaftCutover = 200;

        Assert.That(Kinds(_cluster.Run()), Does.Contain("several-groups?"));
    }

    private static List<Finding> Findings(RunRecord run) =>
        [.. DiskAudit.Run(run, CancellationToken.None).SelectMany(result => result.Findings)];

    private static string[] Kinds(RunRecord run) =>
        [.. Findings(run).Select(one => one.IsDoubt ? one.Kind + "?" : one.Kind).Distinct()];
}
