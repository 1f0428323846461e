using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Scripts;
using Elastickv.Jepsen.Workloads.Tests.Lives;

namespace Elastickv.Jepsen.Workloads.Tests.Scripts;

/// <summary>Which rows of a real store become facts that two builds must share.</summary>
internal sealed class LifeObserverTests
{
    private static readonly DecodedDisk Disk = RealStore.Decode(RealStore.State);

    [Test]
    public void Rows_that_the_life_has_not_written_are_left_out_since_timers_add_some()
    {
        Assert.That(Disk.Rows.Select(row => row.Seal), Has.Some.StartWith("key 1"));
        Assert.That(Disk.Rows.Select(row => row.Seal), Has.Some.EqualTo(DecodedDisk.Clear));
        Assert.That(ListRows(RealStore.State), Is.Empty);
    }

    [Test]
    public void A_written_value_is_compared_unless_it_raced_with_a_key_change([Values] bool isOfWindow)
    {
        var write = new ClientWrite(ClientWrite.Redis, Node: 0, Depth: 1);
        var (_, seal, plain) = Disk.Rows.Where(row => row.Seal != DecodedDisk.Clear).MaxBy(row => row.Plain.Length);
        var state = RealStore.State with
        {
            Audit = RealStore.State.Audit.Acknowledge(write.Name, plain),
            ClientWrites = isOfWindow ? [write] : [],
        };

        Assert.That(ListRows(state).Contains($"{write.Name}: {seal}"), Is.EqualTo(!isOfWindow));
    }

    private static IReadOnlySet<string> ListRows(LifeState state)
    {
        var step = new StepContext(null!, null!) { State = state, Stop = default, Timeout = default };
        new LifeObserver(step, Disk).DescribeData();
        return step.Outcome[LifeOutcome.Rows];
    }
}
