using System.Globalization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Clocks;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Tests.Clusters.Local;
using Elastickv.Jepsen.Harness.Tests.FakeNode;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Clocks;

[Category("Slow")]
internal sealed class ProcessClockTests
{
    /// <summary>How long a busy machine may take for an answer; the clock is set by far more.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromMinutes(5);

    [TestCase(false, ExpectedResult = "False True")]
    [TestCase(true, ExpectedResult = "False")]
    public async Task<string> Setting_a_clock_is_retried_from_scratch_unless_the_process_has_exited(bool ends)
    {
        var (tries, ended) = (new List<bool>(), new TaskCompletionSource());

        await ProcessClock.SetWithRetryAsync(
            anew =>
            {
                tries.Add(anew);
                if (ends)
                    ended.SetResult();
                return anew ? Task.CompletedTask : throw new IOException("Input/output error");
            },
            ended.Task);

        return string.Join(' ', tries);
    }

    [TestCase(3600)]
    [TestCase(-3600.25)]
    public async Task The_clock_of_one_node_is_set_and_no_other(double seconds)
    {
        if (MachineAbilities.OfProcesses.ClockObstacle is { } obstacle)
            Assert.Ignore(obstacle);
        using var folder = new TestFolder();
        await using var cluster = await FakeCluster.StartAsync(FakeCluster.Options(folder) with { NodeCount = 2 });

        await cluster.Nodes[0].SetClockAsync(TimeSpan.FromSeconds(seconds), default);

        Assert.That(await DifferenceAsync(cluster.Nodes[0]), Is.EqualTo(TimeSpan.FromSeconds(seconds)).Within(Slack));
        Assert.That(await DifferenceAsync(cluster.Nodes[1]), Is.EqualTo(TimeSpan.Zero).Within(Slack));

        await cluster.Nodes[0].SetClockAsync(TimeSpan.Zero, default);

        Assert.That(await DifferenceAsync(cluster.Nodes[0]), Is.EqualTo(TimeSpan.Zero).Within(Slack));
    }

    [Test]
    [Category("Nightly")]
    public async Task The_clock_of_a_static_program_of_Go_is_set()
    {
        if (ProcessClock.UnsupportedReason is { } obstacle)
            Assert.Ignore(obstacle);
        using var folder = new TestFolder();
        using var program = await GoProgram.StartAsync(folder);
        Assert.That(await program.DifferenceAsync(), Is.EqualTo(TimeSpan.Zero).Within(Slack), "control");

        Signals.Send(program.Pid, Signal.Stop);
        ProcessIdentity.WaitUntilStopped(program.Pid);
        ProcessClock.Attach(program.Pid).Set(TimeSpan.FromHours(-1));
        Signals.Send(program.Pid, Signal.Continue);

        Assert.That(await program.DifferenceAsync(), Is.EqualTo(TimeSpan.FromHours(-1)).Within(Slack));
    }

    /// <summary>What the node itself says about the time, compared with this process.</summary>
    private static async Task<TimeSpan> DifferenceAsync(INode node)
    {
        var told = await FakeCluster.SayAsync(((ProcessNode)node).Redis, FakeNodeProcess.Time);
        return new DateTime(long.Parse(told!, CultureInfo.InvariantCulture), DateTimeKind.Utc) - DateTime.UtcNow;
    }
}
