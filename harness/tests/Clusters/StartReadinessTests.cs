using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters;

internal class StartReadinessTests
{
    [TestCase(false, false)]
    [TestCase(true, true)]
    public async Task Only_a_joining_node_is_ready_with_just_its_gRPC_port(bool joins, bool isReady) =>
        Assert.That(await WithClosedClientPort(joins, isWiped: true, TimeProvider.System).IsReadyAsync(default), Is.EqualTo(isReady));

    [Test]
    public async Task A_member_with_join_flags_eventually_counts_as_ready_without_its_client_port()
    {
        var time = new FastTime(100);
        var readiness = WithClosedClientPort(joins: true, isWiped: false, time);

        Assert.That(
            await Repeat.UntilAsync(
                readiness.IsReadyAsync,
                TimeSpan.FromSeconds(1),
                TimeSpan.FromHours(1),
                time,
                default),
            Is.True);
    }

    private static StartReadiness WithClosedClientPort(bool joins, bool isWiped, TimeProvider time) =>
        new(_ => Task.FromResult(true), _ => Task.FromResult(false), joins, isWiped, time);
}
