using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Workloads.Scripts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

[TestFixture]
internal sealed class HaltProbeTests
{
    /// <summary>From the log of an elastickv whose default group had halted, while its second one went on.</summary>
    private static readonly string[] HalfDead =
    [
        "2027/01/03 13:34:22 ERROR etcd raft engine shutting down due to error node_id=n1 err=\"raftengine/etcd: "
            + "FSM-requested apply halt: kv/fsm: apply bootstrap: applier: writer-registry uint16 collision at "
            + "dek_id=1: encryption: FSM apply failed; halting apply\"",
        "raft2027/01/03 13:34:32 INFO: 8b37b07b558d4c0 is starting a new election at term 3",
    ];

    [Test]
    public async Task A_closed_port_is_a_halt_only_if_the_log_says_so()
    {
        Assert.That(await FindAsync(Closed, HalfDead), Does.Contain("writer-registry collision at dek_id"));
        Assert.That(await FindAsync(Closed, HalfDead[1]), Is.Null);

        static RaftAdminStatusResponse Closed(ulong poll) => throw new GrpcException(GrpcStatus.Unavailable, "refused");
    }

    [Test]
    public async Task A_group_that_stands_still_without_a_word_has_stopped()
    {
        Assert.That(await FindAsync(_ => new() { CommitIndex = 9 }), Is.EqualTo("it no longer applies its log"));
        Assert.That(await FindAsync(_ => new() { LeaderId = "n1" }), Is.EqualTo("it no longer applies its log"));
        Assert.That(await FindAsync(_ => new() { State = RaftAdminState.Shutdown }), Does.Contain("shut down"));
        Assert.That(
            await FindAsync(_ => throw new GrpcException(GrpcStatus.DeadlineExceeded, "late")), Does.Contain("status"));
    }

    [Test]
    public async Task A_slow_or_idle_node_has_not_stopped_even_after_an_earlier_halt()
    {
        Assert.That(await FindAsync(poll => new() { CommitIndex = 99, AppliedIndex = poll / 10 }, HalfDead), Is.Null);
        Assert.That(await FindAsync(_ => new() { CommitIndex = 9, AppliedIndex = 9 }, HalfDead), Is.Null);
    }

    private static async Task<string?> FindAsync(Func<ulong, RaftAdminStatusResponse> secondGroup, params string[] log)
    {
        var polls = 0UL;
        var probe = new HaltProbe(
            groups: 2,
            (group, _) => Task.FromResult(group == 0 ? new() : secondGroup(polls++)),
            _ => Task.FromResult<IReadOnlyList<string>>(log))
        {
            Pause = TimeSpan.Zero,
            Due = (2, 20),
        };
        return (await probe.FindHaltAsync(CancellationToken.None))?.Signature;
    }
}
