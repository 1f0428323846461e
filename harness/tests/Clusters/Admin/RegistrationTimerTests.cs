using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Admin;

internal sealed class RegistrationTimerTests
{
    [Test]
    public async Task The_wait_begins_again_with_a_new_key_and_without_a_leader([Values] bool losesLeader)
    {
        await using var cluster = new MemoryCluster();
        await cluster.StartAsync(CancellationToken.None);
        cluster.Apply(sidecar => sidecar with { Storage = 1, Raft = 2 });
        var (clock, follows) = (new FakeTimeProvider(), true);
        var control = new MemoryControl(cluster) { Position = _ => new LogPosition(1, 1) { Follows = follows } };
        var timer = new RegistrationTimer(cluster, control, clock);
        Assert.That(await AskAsync(0), Is.False);
        Assert.That(await AskAsync(1), Is.True);

        follows = !losesLeader;
        cluster.Apply(sidecar => sidecar with { Storage = losesLeader ? 1U : 3 });

        Assert.That(await AskAsync(1), Is.False);
        Assert.That(await AskAsync(1), Is.EqualTo(!losesLeader));

        Task<bool> AskAsync(int node)
        {
            clock.Advance(TimeSpan.FromSeconds(6));
            return timer.HasElapsedAsync(cluster.Nodes[node], TimeSpan.FromMinutes(1), CancellationToken.None);
        }
    }
}
