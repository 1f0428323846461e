using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Faults;

internal sealed class ProcessFaultTests : FaultFixture
{
    [Test]
    public async Task A_crash_loop_kills_the_configured_number_of_times()
    {
        var fault = On("n2", new CrashLoop { Times = 4 });

        await BeginAsync(fault);
        await EndAsync(fault);

        Assert.That(Cluster.MemoryNodes[1].Calls.Count(call => call == "kill"), Is.EqualTo(4));
        Assert.That(Starts, Is.EqualTo(Enumerable.Repeat(StartReason.Restart, 4)));
    }

    [TestCase(true)]
    [TestCase(false)]
    public async Task A_power_loss_that_lost_nothing_is_noted_as_having_no_effect(bool loses)
    {
        Cluster.MemoryNodes[1].LosesPower = loses;

        await BeginAsync(On("n2", new PowerLoss()));

        Assert.That(Events.Names(RunEventKind.Note), loses ? Is.Empty : Is.EqualTo(new[] { RunNote.FaultWithoutEffect }));
    }

    [Test]
    public async Task Clock_drift_grows_steadily_and_is_reset_on_healing()
    {
        var fault = On("n2", new ClockDrift { Seconds = -2 });

        await BeginAsync(fault);
        await Task.Delay(TimeSpan.FromSeconds(10), Events.Clock.Time);
        await EndAsync(fault);

        var offsets = Cluster.MemoryNodes[1].Calls.Where(call => call.StartsWith("clock ", StringComparison.Ordinal)).Select(call => double.Parse(call[6..], CultureInfo.CurrentCulture)).ToList();
        Assert.That(offsets[..^1], Is.Ordered.Descending.And.Some.LessThan(-0.05));
        Assert.That(offsets[^1], Is.Zero);
    }

    [Test]
    public async Task A_strobing_clock_is_reset_on_healing()
    {
        var fault = On("n2", new ClockStrobe { Seconds = 5 });

        await BeginAsync(fault);
        await Task.Delay(TimeSpan.FromSeconds(10), Events.Clock.Time);
        await EndAsync(fault);

        Assert.That(Cluster.MemoryNodes[1].Calls, Does.Contain("clock 5"));
        Assert.That(Cluster.MemoryNodes[1].Calls[^1], Is.EqualTo("clock 0"));
    }
}
