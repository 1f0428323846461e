using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.Sidecars;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Sidecars;

/// <summary>The last change of keys, to raft key 4, is at index 301, and the logs end at 329.</summary>
internal sealed class KeptSidecarsTests
{
    private readonly RunEvent _healed = new(2, RunEventKind.Healed, "", [], null);

    [TestCase(301, 320, 4, null, ExpectedResult = "")]
    [TestCase(300, 300, 2, "4", ExpectedResult = "")]
    [TestCase(300, 320, 2, "4", ExpectedResult = "keys.4 active")]
    [TestCase(300, 0, 4, null, ExpectedResult = "raft_applied_index")]
    [TestCase(301, 0, 2, null, ExpectedResult = "active")]
    public string A_sidecar_saved_before_a_repair_is_checked_against_the_applied_log(
        int index, int snapshot, int raftKey, string? missing)
    {
        var cluster = new ForgedCluster();
        using var content = SidecarFile.Of(cluster["n2"].Image("final"))!.Open();
        var sidecar = JsonNode.Parse(content)!;
        sidecar["raft_applied_index"] = index;
        sidecar["active"]!["raft"] = raftKey;
        sidecar["keys"]!.AsObject().Remove(missing ?? "");

        var verdict = Check(cluster, new SidecarKept(sidecar.ToJsonString(), (ulong)snapshot));

        return string.Join(' ', verdict.Results[0].Findings.Select(finding => finding.Key));
    }

    [TestCase(320UL, Verdict.Valid)]
    [TestCase(319UL, Verdict.Invalid)]
    public void An_index_that_the_suite_has_raised_may_differ_and_the_verdict_lists_that(ulong raised, Verdict expected)
    {
        var cluster = new ForgedCluster();
        cluster["n2"].WithSidecar("\"raft_applied_index\": 301", "\"raft_applied_index\": 320");
        using var file = new MemoryStream();

        VerdictFile.Write(Check(cluster, new WorkaroundUsed("raise", "X-1") { SidecarIndex = raised }), file);

        file.Position = 0;
        var stored = VerdictFile.Read(file, "verdict.json");
        Assert.That(stored.Verdict, Is.EqualTo(expected));
        Assert.That(stored.Workarounds, Is.EqualTo([new WorkaroundCount("raise", "X-1", 1, 0)]));
    }

    [TestCase(0, 9U, ExpectedResult = "epoch-behind")]
    [TestCase(9, 9U, ExpectedResult = "")]
    [TestCase(9, 0U, ExpectedResult = "")]
    public string A_repair_does_not_hide_an_epoch_below_the_registered_one(int own, uint registered)
    {
        var kept = new EpochsKept(
            ImmutableSortedDictionary<uint, ushort>.Empty.Add(3, (ushort)own),
            ImmutableSortedDictionary<uint, uint>.Empty.Add(3, registered).Add(5, 1));
        var run = new ForgedCluster().Run() with { Timeline = [RunEvent.Of(1, RunEventKind.Note, "", ["n2"], kept)] };

        var findings = new RegistryChecker().Check(run, CancellationToken.None).Findings;

        return string.Join(' ', findings.Where(finding => !finding.IsDoubt).Select(finding => finding.Kind));
    }

    [TestCase("1", 0, ExpectedResult = "keys.3.local_epoch")]
    [TestCase("1", 8, ExpectedResult = "")]
    [TestCase("2", 0, ExpectedResult = "")]
    public string A_repair_does_not_hide_a_storage_rotation_that_reset_the_epoch(string usedKey, int newEpoch)
    {
        using var content = SidecarFile.Of(new ForgedCluster()["n2"].Image("final"))!.Open();
        var sidecar = JsonNode.Parse(content)!;
        foreach (var (id, key) in sidecar["keys"]!.AsObject())
            key!["local_epoch"] = id == usedKey ? 8 : newEpoch;
        var kept = RunEvent.Of(1, RunEventKind.Note, "", ["n2"], new SidecarKept(sidecar.ToJsonString(), 0));

        return string.Join(' ', KeptEpochs.Check([kept]).Select(finding => finding.Key));
    }

    private RunVerdict Check(ForgedCluster cluster, EventData data) => RunVerdict.Judge(
        cluster.Run() with { Timeline = [RunEvent.Of(1, RunEventKind.Note, "", ["n2"], data), _healed] },
        [new SidecarChecker()],
        CancellationToken.None);
}
