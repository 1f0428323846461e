using Elastickv.Jepsen.Harness.Runs.Workers;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Workers;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal class ClientGateTests
{
    private readonly ClientGate _gate = new();

    [Test]
    public void The_clients_of_other_nodes_pass()
    {
        _gate.Hold(["n1"]);

        Assert.That(_gate.PassAsync("n2", CancellationToken.None).IsCompletedSuccessfully, Is.True);
    }

    [Test]
    public async Task A_node_held_twice_passes_after_the_second_release()
    {
        _gate.Hold(["n1", "n2"]);
        _gate.Hold(["n1"]);
        var waiting = _gate.PassAsync("n1", CancellationToken.None);
        _gate.Release(["n1", "n2"]);
        Assert.That(_gate.PassAsync("n2", CancellationToken.None).IsCompletedSuccessfully, Is.True);
        Assert.That(_gate.PassAsync("n1", CancellationToken.None).IsCompleted, Is.False);

        _gate.Release(["n1"]);

        await waiting;
    }

    [Test]
    public void A_held_client_can_be_cancelled()
    {
        using var stop = new CancellationTokenSource();
        _gate.Hold(["n1"]);
        var waiting = _gate.PassAsync("n1", stop.Token);
        stop.Cancel();

        Assert.That(() => waiting, Throws.InstanceOf<OperationCanceledException>());
    }

    [Test]
    public async Task Only_a_request_that_was_sent_before_the_hold_is_open()
    {
        var reply = new TaskCompletionSource<int>();
        var sent = _gate.SendAsync("n1", () => reply.Task, CancellationToken.None);
        _gate.Hold(["n1"]);
        var held = _gate.SendAsync("n1", () => reply.Task, CancellationToken.None);
        Assert.That(_gate.CountOpenRequests("n1"), Is.EqualTo(1));

        reply.SetResult(0);
        await sent;

        Assert.That((_gate.CountOpenRequests("n1"), held.IsCompleted), Is.EqualTo((0, false)));
    }
}
