using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Faults;

/// <summary>What is wrong with a disk is no fault of the node: it may refuse and end, and is not blamed.</summary>
internal sealed class DiskFaultTests : FaultFixture
{
    private static readonly string[] Restored = ["kill", "capture", "restore", "start"];

    [TestCase(null)]
    [TestCase("the log ends before what it has acknowledged")]
    public async Task An_earlier_disk_is_put_back_at_the_end_and_the_node_replaced(string? refusal)
    {
        var node = Cluster.MemoryNodes[1];
        var fault = On("n2", new DiskRollback());
        await BeginAsync(fault);
        Assert.That((node.State, node.Restored), Is.EqualTo((NodeState.Running, (DiskImage?)null)));
        node.FirstStartFails = refusal;

        await EndAsync(fault);

        Assert.Multiple(() =>
        {
            Assert.That(node.Restored?.Label, Does.StartWith("disk-rollback"));
            Assert.That(string.Join(' ', node.Calls), Does.Contain(string.Join(' ', Restored)));
            Assert.That(Starts, Is.EqualTo(new[] { StartReason.Restart, StartReason.SpoiltDisk, StartReason.Newcomer }));
            Assert.That(Control.Calls, Is.EqualTo(new[] { "remove n2", "add voter n2" }));
        });
    }

    /// <summary>Whoever is elected then remembers nothing of the node, and cannot tell that it lacks something.</summary>
    [Test]
    public async Task A_leader_that_does_not_step_down_keeps_its_disk()
    {
        Control.HandsOver = false;
        var fault = On("n1", new DiskRollback());
        await BeginAsync(fault);
        await EndAsync(fault);

        Assert.That(Cluster.MemoryNodes[0].Restored, Is.Null);
        Assert.That(Control.Calls, Is.Not.Empty.And.All.EqualTo("transfer n1"));
        Assert.That(Events.Names(RunEventKind.Note), Is.EqualTo(new[] { RunNote.FaultWithoutEffect }));
    }

    [Test]
    public async Task Leadership_is_transferred_to_a_node_before_and_after_its_disk_rollback()
    {
        var fault = On("n2", new DiskRollback { Leads = true });
        await BeginAsync(fault);
        var asked = Control.Calls.Count;
        await EndAsync(fault);

        Assert.That(Control.Calls.Take(asked), Is.EqualTo(new[] { "transfer n1 n2", "transfer n2" }));
        Assert.That(Control.Calls.Skip(asked), Has.Some.EqualTo("transfer n1 n2"));
    }

    [Test]
    public async Task A_disk_is_full_until_the_end_and_then_the_node_is_restarted()
    {
        var fault = On("n2", new DiskFull());
        await BeginAsync(fault);
        Cluster.MemoryNodes[1].Die("no space left on device");

        await EndAsync(fault);

        Assert.Multiple(() =>
        {
            Assert.That(Cluster.MemoryNodes[1].Calls, Is.EqualTo(new[] { "start", "fill", "free", "stop", "start" }));
            Assert.That(Events.Names(RunEventKind.NodeExit), Is.EqualTo(new[] { ExitReason.Excused }));
            Assert.That(Starts, Is.EqualTo(new[] { StartReason.Restart }));
        });
    }

    [Test]
    public async Task A_node_with_damaged_values_comes_back_leads_and_is_replaced()
    {
        var node = Cluster.MemoryNodes[1];
        byte[] row = [2, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, .. new byte[40]];
        node.Files = [new DiskFile("data/n2/fsm.db/rows", row.Length, () => new MemoryStream(row))];
        var fault = On("n2", new Corrupt { Way = Corrupt.Ways.Single(way => way.EndsWith("store", StringComparison.Ordinal)) });

        await BeginAsync(fault);
        await EndAsync(fault);

        Assert.Multiple(() =>
        {
            Assert.That(node.Restored, Is.Not.Null);
            Assert.That(Control.Calls[0], Is.EqualTo("transfer n1 n2"));
            Assert.That(Control.Calls.TakeLast(2), Is.EqualTo(new[] { "remove n2", "add voter n2" }));
        });
    }

    /// <summary>Once every node has been replaced, only such captures hold the beginning of the log.</summary>
    [Test]
    public async Task The_checkers_get_a_disk_as_it_was_before_the_damage()
    {
        var fault = On("n2", new DiskRollback());

        await BeginAsync(fault);
        await EndAsync(fault);

        Assert.That(Events.Names(RunEventKind.Capture), Is.EqualTo(["before_repair-1"]));
    }

    [Test]
    public async Task Corruption_without_encrypted_values_is_noted_as_having_no_effect()
    {
        await BeginAsync(On("n2", new Corrupt()));

        Assert.That(Events.Names(RunEventKind.Note), Is.EqualTo(new[] { RunNote.FaultWithoutEffect }));
    }
}
