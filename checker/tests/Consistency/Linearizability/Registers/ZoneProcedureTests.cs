using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Registers;

internal sealed class ZoneProcedureTests
{
    [Test]
    public void A_read_before_its_write_is_not_hidden_by_a_later_one() => Assert.That(Decide("read 1; write 1; read 1").Finding?.Kind, Is.EqualTo("future-read"));

    [Test]
    public void Zones_overlap_although_another_write_began_between_theirs() =>
        Assert.That(Decide("write 1 @0-35; write 2; read 2; write 3; read 1; read 3").Finding?.Kind, Is.EqualTo("stale-read"));

    [Test]
    public void An_unread_initial_value_has_an_empty_zone()
    {
        var finding = new ChainReader(Sketch.Of("write 1"), [new Cluster(Cluster.None)]).Read(ClusterTable.Initial, out var zone);

        Assert.That(finding, Is.Null);
        Assert.That((zone, zone.IsForward), Is.EqualTo((new Zone(-1, -1, -1, -1), false)));
    }

    [TestCase(4, true)]
    [TestCase(5, false)]
    public void Zones_conflict_if_they_share_more_than_a_border(int from, bool conflict)
    {
        var (one, other) = (new Zone(1, 5, 0, 1), new Zone(from, 9, 2, 3));

        Assert.That((one.Conflicts(other), other.Conflicts(one)), Is.EqualTo((conflict, conflict)));
    }

    [TestCase("cas [1 2]; cas [2 1]; write 7; cas [7 8]; cas [8 9]; cas [4 4] ?", 3)]
    [TestCase("cas [1 1]; cas [nil 2]", 1)]
    public void A_cas_cycle_is_reported_at_one_of_its_own_calls(string calls, long index)
    {
        var finding = Decide(calls).Finding!;

        Assert.That((finding.Kind, finding.Operations.Single()), Is.EqualTo(("circular-cas", index)));
    }

    private static PartitionOutcome Decide(string calls) => new ZoneProcedure().Decide(Sketch.Of(calls), Budgets.Of())!;
}
