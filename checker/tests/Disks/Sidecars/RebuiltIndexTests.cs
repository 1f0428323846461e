using Elastickv.Jepsen.Checker.Disks.Sidecars;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Sidecars;

/// <summary>The last change of keys is at index 301, and the logs end at 329.</summary>
internal sealed class RebuiltIndexTests
{
    [TestCase("n1", 320, "n1", false)]
    [TestCase("n2", 320, "n2", false)]
    [TestCase("n2", 320, null, false)]
    [TestCase("n2", 500, null, true)]
    public void Only_a_rebuilt_sidecar_may_have_its_leaders_applied_index(string node, int index, string? noted, bool differs)
    {
        var cluster = new ForgedCluster();
        cluster[node].WithSidecar("\"raft_applied_index\": 301", $"\"raft_applied_index\": {index}");
        var run = cluster.Run();
        var sidecar = SidecarReader.Read(SidecarFile.Of(cluster[node].Image("final"))!, out _)!;
        if (noted is not null)
        {
            var detail = SidecarObserved.Of(noted, sidecar).Describe();
            var note = new RunEvent(1, RunEventKind.Note, RunNote.SidecarRebuilt, [noted], detail);
            run = run with { Timeline = [note, new RunEvent(2, RunEventKind.Healed, "", [], null)] };
        }

        var found = new SidecarChecker().Check(run, CancellationToken.None).Findings;

        Assert.That(found.Select(one => one.Kind), Is.EqualTo(differs ? ["sidecar-differs"] : Array.Empty<string>()));
    }

    [TestCase(320, ExpectedResult = "")]
    [TestCase(319, ExpectedResult = "sidecar-differs")]
    public string Another_node_may_take_exactly_the_index_of_a_rebuilt_sidecar(int rebuiltAt)
    {
        var cluster = new ForgedCluster();
        cluster["n2"].WithSidecar("\"raft_applied_index\": 301", "\"raft_applied_index\": 320");
        var note = new RunEvent(1, RunEventKind.Note, RunNote.SidecarRebuilt, ["n3"], $"n3: 1=0; applied {rebuiltAt}");
        var run = cluster.Run() with { Timeline = [note, new RunEvent(2, RunEventKind.Healed, "", [], null)] };

        var found = new SidecarChecker().Check(run, CancellationToken.None).Findings;

        return string.Join(' ', found.Select(one => one.Kind));
    }
}
