using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Registers;
using Elastickv.Jepsen.Workloads.Tests.Redis;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes;

/// <summary>Runs that avoid requests across Raft groups.</summary>
internal sealed class AcrossGroupsTests
{
    [TestCase(3, true, ExpectedResult = "SETEX")]
    [TestCase(3, false, ExpectedResult = "SET")]
    [TestCase(1, true, ExpectedResult = "SET")]
    public string Registers_avoid_set_only_if_they_are_in_several_groups(int groups, bool avoids)
    {
        var settings = CreateSettings(groups, avoids);
        using var mix = new Mix([RegistersWorkload.Kind], 1, _ => null!, form: null, settings);
        var command = mix.KindOf(mix.Probe(new OperationSlot(0, 0, 0))).Name;

        Assert.That(settings.Tuning.SpreadsOnlyRegisters, Is.EqualTo(command == "SETEX"));
        Assert.That(
            PlanCoverage.ListAvoided(settings).Any(subject => subject.Name == "across-groups"),
            Is.EqualTo(command == "SETEX"));
        return command;
    }

    [TestCase("redis-model", ExpectedResult = "redis-model,registers")]
    [TestCase("registers,bank", ExpectedResult = "registers,bank")]
    public string Registers_join_every_mix_so_that_each_group_gets_canaries(string workloads) =>
        string.Join(',', WorkloadCatalogue.KindsToRun(workloads, needsRegisters: true).Select(kind => kind.Name));

    [Test]
    public async Task A_register_is_written_with_a_life_that_no_run_outlasts()
    {
        using var server = new ScriptedServer();
        using var mix = new Mix([RegistersWorkload.Kind], 1, _ => null!, form: null, CreateSettings(3, avoids: true));
        await using var client = mix.Over(new RespClient(server.Address, TimeProvider.System), (_, _) => null!);

        var write = client.InvokeAsync(new(FunctionName.Write, "r1", OperationValue.Of("v")), CancellationToken.None);
        using var connection = await server.AcceptAsync();
        await ScriptedServer.ExpectAsync(
            connection, "*4\r\n$5\r\nSETEX\r\n$2\r\nr1\r\n$9\r\n315360000\r\n$1\r\nv\r\n");
        await ScriptedServer.SendAsync(connection, "+OK\r\n");

        Assert.That((await write).Value, Is.EqualTo(OperationValue.Of("v")));
    }

    private static PlanSettings CreateSettings(int groups, bool avoids) => new()
    {
        Nodes = 3,
        Groups = groups,
        TimeLimit = TimeSpan.Zero,
        Rate = 1,
        Concurrency = 1,
        Workload = "registers",
        Faults = [],
        SnapshotCount = 1,
        Avoid = [new Avoidance { AcrossGroups = avoids }],
    };
}
