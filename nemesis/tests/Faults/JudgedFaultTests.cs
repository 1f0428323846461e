using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Nemesis.Faults;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Nemesis.Tests.Faults;

/// <summary>What a node or a leader must refuse: who does it all the same is found by the fault and the checker together, and who refuses is not blamed.</summary>
internal sealed class JudgedFaultTests : FaultFixture
{
    private static readonly Fault[] Misstarts = [new WipeSidecar(), new RollbackSidecar(), new ForgedSidecar(), new WrongKek(), new DroppedFlags(), new NewKek { Alone = true }];

    private static readonly Fault[] Calls =
    [
        new AdminMisdirected(),
        new AdminForged(),
        new AdminRandom { Calls = 100 },
        new AdminEarly(),
        new IncapableMember(),
        new IncapableNewcomer(),
        new AdminTwice { Action = RolloutAction.Bootstrap },
    ];

    /// <summary>The faults that are shown here.</summary>
    public static IEnumerable<string> Names => [.. Misstarts.Concat(Calls).Select(fault => fault.Name), new KillAtStep().Name, new WriteError().Name];

    [Test]
    public async Task A_start_that_should_have_been_refused_is_a_violation([ValueSource(nameof(Misstarts))] Fault fault, [Values] bool isSound)
    {
        Cluster.Abilities = Cluster.Abilities with { ReplacesKek = true };
        Cluster.MemoryNodes[1].IgnoresSidecar = !isSound;
        Sidecars.Add("n2", await Cluster.Nodes[1].ReadSidecarAsync(default));
        Cluster.Apply(sidecar => sidecar with { StorageEnvelope = true });

        await BeginAsync(On("n2", fault));
        await EndAsync(On("n2", fault));

        Assert.That(Judge(new RefusalChecker()), Is.EqualTo(isSound ? Verdict.Valid : Verdict.Invalid));
    }

    [Test]
    public async Task Accepting_a_forbidden_admin_call_is_a_violation([ValueSource(nameof(Calls))] Fault fault, [Values] bool isSound)
    {
        if (fault is IncapableMember)
            await Cluster.MemoryNodes[1].WipeAsync(default);
        if (fault is IncapableNewcomer && isSound)
            Refuse(after: true);
        for (var call = 0; isSound && call < (fault is IncapableNewcomer ? 1 : 1_000); call++)
            Refuse(after: false);

        await BeginAsync(On(fault is IncapableMember or IncapableNewcomer ? "n2" : "n1", fault));

        Assert.That(Events.Names(RunEventKind.ForbiddenCall), Is.Not.Empty);
        Assert.That(Judge(new AdminChecker()), Is.EqualTo(isSound ? Verdict.Valid : Verdict.Invalid));
    }

    [Test]
    public async Task A_node_that_cannot_restart_after_a_kill_is_a_violation([Values] bool isSound)
    {
        Cluster.Abilities = Cluster.Abilities with { KillsItself = true };
        var fault = On("n2", new KillAtStep { Step = 3 });
        await BeginAsync(fault);
        if (!isSound)
            Cluster.MemoryNodes[1].FirstStartFails = "keys.json: unexpected end";

        await EndAsync(fault);

        Assert.That(Judge(new RefusalChecker()), Is.EqualTo(isSound ? Verdict.Valid : Verdict.Invalid));
    }

    [Test]
    public async Task A_node_may_exit_while_its_writes_fail_but_must_start_afterwards([Values] bool isSound)
    {
        var fault = On("n2", new WriteError { Part = "sidecar" });

        await BeginAsync(fault);
        if (!isSound)
            Cluster.MemoryNodes[1].FirstStartFails = "keys.json: unexpected end";
        var isExcused = ((NodeKeeper)Scene.Keeper).IsExcused(Cluster.Nodes[1]);
        await EndAsync(fault);

        Assert.That((isExcused, Judge(new RefusalChecker())), Is.EqualTo((true, isSound ? Verdict.Valid : Verdict.Invalid)));
    }

    [Test]
    public async Task A_node_that_exits_just_after_its_last_failed_write_is_not_blamed()
    {
        var time = new FakeTimeProvider();
        var fault = On("n2", new WriteError { Part = "snapshots" });
        await BeginAsync(fault);

        var healing = fault.EndAsync(Scene with { Time = time }, CancellationToken.None);
        Cluster.MemoryNodes[1].Die("cannot write the snapshot");
        while (!healing.IsCompleted)
        {
            await ((Task)healing).WaitAsync(TimeSpan.FromMilliseconds(1))
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            time.Advance(TimeSpan.FromMilliseconds(50));
        }

        Assert.That(Events.Names(RunEventKind.NodeExit), Is.EqualTo([ExitReason.Excused]));
    }

    /// <param name="after">Whether the call has taken effect all the same.</param>
    private void Refuse(bool after) => Control.Trouble.Enqueue((new GrpcException(GrpcStatus.FailedPrecondition, "refused"), after));

    private Verdict Judge(IChecker checker) =>
        checker.Check(new RunRecord { History = new History([]), Timeline = [.. Events.All], Nodes = ["n1", "n2", "n3"], Disks = [] }, default).Verdict;
}
