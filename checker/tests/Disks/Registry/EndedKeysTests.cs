using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Registry;

internal sealed class EndedKeysTests
{
    /// <summary>The sidecar of n1 lists key 1, that of n2 does not.</summary>
    [Test]
    public void A_key_is_retired_if_a_retirement_ran_and_its_sidecar_and_newest_registry_lack_it([Values] bool isRetiring)
    {
        var run = Sketch.Run(Sketch.Node("n1"), Sketch.Node("n2").WithSidecar("\"1\": {", "\"7\": {"));
        run = run with { Timeline = isRetiring ? [new RunEvent(1, RunEventKind.RolloutBegin, "retire-storage", [], null)] : [] };
        using var keys = new DiskKeys(run);
        RegistryState State(ulong index, params uint[] ids) => new(run.Disks[0], "f", index, ids.ToDictionary(id => (id, (ushort)7), id => new RegistryRow(id, 7, 7, 1, 1)));
        RegistryState[] states = [State(9, 3, 8), State(9, 3, 8, 9) with { IsSnapshot = true }, State(5, 1, 8, 9)];

        var ended = new EndedKeys(run, keys, states);

        Assert.That((ended.Contains("n1", 1), ended.Contains("n1", 8), ended.Contains("n1", 9)), Is.EqualTo((false, false, isRetiring)));
        Assert.That(states.Select(state => ended.AreGone(state, 9)), Is.EqualTo([isRetiring, false, false]));
    }
}
