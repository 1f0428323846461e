using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters;

internal sealed class GracefulStopTests
{
    [Test]
    public async Task A_stopping_node_loses_its_peers_only_once_it_has_closed_its_port()
    {
        var (network, exit, polls) = (new MemoryNetwork(), new TaskCompletionSource(), 0);

        await GracefulStop.WaitAsync(exit.Task, () => Task.FromResult(++polls < 3), DropAsync, new FastTime(200));

        Assert.That(polls, Is.EqualTo(3));
        Assert.That(network.Log, Is.EqualTo(["reset n2→n1", "reset n2→n3"]));

        async Task DropAsync()
        {
            await GracefulStop.DropPeersAsync(network, "n2", ["n1", "n2", "n3"]);
            exit.SetResult();
        }
    }
}
