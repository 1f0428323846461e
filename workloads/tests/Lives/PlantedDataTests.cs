using System.Text;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Tampering;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>Plants rows in a real store, and reads them with the checker, which also opens the node's own.</summary>
internal sealed class PlantedDataTests
{
    [TestCase("value+intact", ExpectedResult = "needle")]
    [TestCase("value+byte 15 1", ExpectedResult = DecodedDisk.Unopened)]
    [TestCase("moved", ExpectedResult = DecodedDisk.Unopened)]
    public string A_planted_row_has_the_stores_key_and_is_bound_to_it(string name)
    {
        var key = Encoding.ASCII.GetBytes(EditedRows.NameKey(EditedRows.Names.IndexOf(name)));

        var (_, seal, plain) = RealStore.Decode(Apply(PlantedData.Rows)).Rows.Single(row => row.Key.SequenceEqual(key));

        return seal == DecodedDisk.Unopened ? seal : Encoding.ASCII.GetString(plain);
    }

    [TestCase("7", ExpectedResult = new[] { 7 })]
    [TestCase("missing", ExpectedResult = new int[0])]
    public int[] A_registry_row_replaces_the_nodes_own(string how)
    {
        var own = RealStore.Decode(RealStore.State).Registry.First(row => row.KeyId == 3);

        var state = Apply(PlantedData.ParseRegistry("storage", DecodedDisk.NameNode(own.Node), how)!);

        var rows = RealStore.Decode(state).Registry.Where(row => (row.KeyId, row.Node) == (own.KeyId, own.Node));
        return [.. rows.Select(row => (int)row.LastSeen)];
    }

    [Test]
    public void A_registry_row_is_not_planted_where_the_nodes_own_cannot_be_read()
    {
        var image = RealStore.State.Subject;
        var unread = image with { Files = image.Files.RemoveAll(file => file.Name == "000006.log") };

        var state = PlantedData.ParseRegistry("storage", "n1", "7")!
            .Apply(RealStore.State.WithSubject(unread), RealStore.State.Life!);

        Assert.That(state.Lacks, Does.Contain("registry"));
        Assert.That(state.Subject, Is.SameAs(unread));
    }

    private static LifeState Apply(DiskEdit edit) => edit.Apply(RealStore.State, RealStore.State.Life!);
}
