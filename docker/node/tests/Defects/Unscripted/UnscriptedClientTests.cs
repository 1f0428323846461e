using System.Text;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Tests.Redis;

namespace Elastickv.Node.Tests.Defects.Unscripted;

/// <summary>Each test runs with its bug and with a correct node.</summary>
public sealed class UnscriptedClientTests
{
    [Test]
    public async Task Expired_lease_is_held_after_the_wall_clock_was_set_back([Values] bool isPlanted)
    {
        await using var trial = new Trial("lease-on-wall-clock", isPlanted);
        var (seams, clock) = (trial.Plant(), new SettableClock());
        var lease = seams.Lease(2 * clock.TimestampFrequency);
        seams.Messages(null!, lease, clock);
        var readers = seams.Readers(new FakeConsensus(null!, "n1"));
        await readers.ReadFenceAsync(CancellationToken.None);
        lease.Confirm(term: 1, clock.GetTimestamp());

        clock.Elapsed = TimeSpan.FromSeconds(10);
        Assert.That(readers.HoldsLease, Is.False, "control: the clock is right");
        clock.Offset = TimeSpan.FromSeconds(-60);

        Assert.That((readers.HoldsLease, trial.HasStruck), Is.EqualTo((isPlanted, isPlanted)));
    }

    [Test]
    public async Task Reads_get_the_previous_reply_after_a_forward_timed_out([Values] bool isPlanted)
    {
        await using var trial = new Trial("forward-replies-crossed", isPlanted);
        var seams = trial.Plant();
        seams.Clients(new FakeConsensus(null!, "n1") { LeaderId = "n2" });
        var timeout = RouteOutcome.Failed(ErrorReplies.ForwardTimedOut("n2:redis"));
        Assert.That(await EchoAsync("a"), Is.EqualTo("a"), "control: nothing has timed out");

        await seams.Protocols.FollowerRead(Get("b"), _ => Task.FromResult(timeout));

        Assert.That(await EchoAsync("c") + await EchoAsync("d"), Is.EqualTo(isPlanted ? "bc" : "cd"));
        Assert.That(trial.HasStruck, Is.EqualTo(isPlanted));

        async Task<string> EchoAsync(string key)
        {
            var outcome = await seams.Protocols.FollowerRead(
                Get(key), read => Task.FromResult(RouteOutcome.Done(read.Memory(1))));
            return Encoding.UTF8.GetString(outcome.Reply.Span);
        }
    }

    private static Arguments Get(string key) => new(["GET"u8.ToArray(), Encoding.UTF8.GetBytes(key)], 2);

    private sealed class SettableClock : TimeProvider
    {
        public TimeSpan Elapsed { get; set; }

        /// <summary>By how much the wall clock is wrong.</summary>
        public TimeSpan Offset { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => Elapsed.Ticks;

        public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch + Elapsed + Offset;
    }
}
