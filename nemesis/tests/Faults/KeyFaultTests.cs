using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Faults;

/// <summary>The life of keys after the rollout.</summary>
internal sealed class KeyFaultTests : FaultFixture
{
    [Test]
    public async Task A_node_restarts_with_both_KEKs_and_then_with_only_the_new_one()
    {
        Cluster.Abilities = Cluster.Abilities with { ReplacesKek = true };

        await BeginAsync(On("n2", new NewKek()));
        await BeginAsync(On("n2", new NewKek { Alone = true }));

        Assert.That(
            Cluster.MemoryNodes[1].Calls.Skip(1),
            Is.EqualTo(new[] { "stop", "found Both KEK from now on", "start", "stop", "try without  kek ", "stop", "found Next KEK from now on", "start" }));
        Assert.That(Starts, Is.EqualTo(new[] { StartReason.Restart, StartReason.WrongKek, StartReason.Restart }));
    }

    [Test]
    public async Task The_fault_has_no_effect_on_a_node_that_supports_only_one_KEK()
    {
        await BeginAsync(On("n2", new NewKek()));

        Assert.That(Cluster.MemoryNodes[1].Calls, Is.EqualTo(new[] { "start" }));
        Assert.That(Events.Names(RunEventKind.Note), Is.EqualTo(new[] { RunNote.FaultWithoutEffect }));
    }

    [TestCase(AdminEarly.Retirement, "retire 1", true)]
    [TestCase(AdminEarly.Rewrap, "rewrap", true)]
    [TestCase(AdminEarly.Retirement, "retire 1", false)]
    public async Task The_response_to_a_premature_key_operation_is_recorded(string way, string call, bool isRefused)
    {
        for (var answer = 0; isRefused && answer < 1_000; answer++)
            Control.Trouble.Enqueue((new GrpcException(GrpcStatus.FailedPrecondition, "rewrite first"), After: false));

        await BeginAsync(On("n1", new AdminEarly { Way = way }));

        Assert.That(Control.Calls, Is.Not.Empty.And.All.EqualTo(call));
        Assert.That(Events.Details(RunEventKind.ForbiddenCall).Single(), Does.StartWith(isRefused ? AdminAnswer.Refused : AdminAnswer.Accepted));
    }
}
