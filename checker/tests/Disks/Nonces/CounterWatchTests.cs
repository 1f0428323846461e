using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Nonces;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CounterWatchTests
{
    private const int Key = 3;
    private const int Node = 7;

    private readonly CounterWatch _watch = new(inFlight: 3);

    [TestCase(10UL, ExpectedResult = null)]
    [TestCase(7UL, ExpectedResult = null)]
    [TestCase(6UL, ExpectedResult = 10UL)]
    public ulong? A_counter_may_regress_by_the_number_of_writes_in_flight(ulong next)
    {
        _watch.FindCounterRegression(Key, new Nonce(Node, 1, 10));

        return _watch.FindCounterRegression(Key, new Nonce(Node, 1, next));
    }

    [Test]
    public void The_highest_count_is_remembered_when_a_later_one_is_lower()
    {
        foreach (var count in (ulong[])[10, 8, 5])
            _watch.FindCounterRegression(Key, new Nonce(Node, 1, count));

        Assert.That(_watch.FindCounterRegression(Key, new Nonce(Node, 1, 6)), Is.EqualTo(10));
    }

    [TestCase(Key, Node, 2)]
    [TestCase(Key + 1, Node, 1)]
    [TestCase(Key, Node + 1, 1)]
    public void Counts_are_compared_with_those_of_the_same_writer(int key, int node, int epoch)
    {
        _watch.FindCounterRegression(Key, new Nonce(Node, 1, 10));

        Assert.That(_watch.FindCounterRegression((uint)key, new Nonce((ushort)node, (ushort)epoch, 1)), Is.Null);
    }

    [Test]
    public void Every_epoch_regression_returns_the_highest_earlier_epoch()
    {
        ushort[] epochs = [1, 3, 3, 2, 1, 3];

        Assert.That(epochs.Select(epoch => _watch.FindEpochRegression(Key, new Nonce(Node, epoch, 1))), Is.EqualTo(new ushort?[] { null, null, null, 3, 3, null }));
    }

    [Test]
    public void Epochs_are_tracked_per_key_and_node()
    {
        _watch.FindEpochRegression(Key, new Nonce(Node, 5, 1));

        Assert.That(_watch.FindEpochRegression(Key + 1, new Nonce(Node, 1, 1)), Is.Null);
        Assert.That(_watch.FindEpochRegression(Key, new Nonce(Node + 1, 1, 1)), Is.Null);
    }
}
