using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tests.Terminal;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class SignalsTests : IDisposable
{
    private readonly Signals _signals = new();

    public void Dispose() => _signals.Dispose();

    [Test]
    public void By_default_the_first_signal_cancels_and_the_second_terminates()
    {
        Assert.That(_signals.HandleSignal(), Is.True);
        Assert.That(_signals.Stop.IsCancellationRequested, Is.True);
        Assert.That(_signals.HandleSignal(), Is.False);
    }

    [Test]
    public void With_a_handler_the_first_signal_stops_the_second_abandons_and_the_third_terminates()
    {
        var said = new List<(bool Again, bool Stopped)>();
        _signals.OnSignal = again => said.Add((again, _signals.Stop.IsCancellationRequested));

        Assert.That(_signals.HandleSignal(), Is.True);
        Assert.That(_signals.Abandon.IsCancellationRequested, Is.False);
        Assert.That(_signals.HandleSignal(), Is.True);
        Assert.That(_signals.Abandon.IsCancellationRequested, Is.True);
        Assert.That(_signals.HandleSignal(), Is.False);
        Assert.That(said, Is.EqualTo(new[] { (false, false), (true, true) }), "said before anything is done");
    }
}
