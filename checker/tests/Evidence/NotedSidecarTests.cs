using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Tests.Evidence;

internal sealed class NotedSidecarTests
{
    [Test]
    public void The_note_has_each_key_with_its_epoch()
    {
        var sidecar = new Sidecar
        {
            Version = 1,
            RaftAppliedIndex = 365,
            StorageEnvelopeActive = false,
            StorageCutover = 0,
            RaftCutover = 0,
            ActiveStorage = 1,
            ActiveRaft = 2,
            Keys = ImmutableSortedDictionary<uint, SidecarKey>.Empty.Add(1, new(default, default, 3)).Add(2, new(default, default, 0)),
        };

        Assert.That(SidecarObserved.Of("n1", sidecar).Describe(), Is.EqualTo("n1: 1=3, 2=0; applied 365"));
    }

    [TestCase("n1: 1=3, 2=0; applied 365", "[1, 3] [2, 0]", 365UL)]
    [TestCase("n1: 1=3", "[1, 3]", null)]
    [TestCase("n1: x=1, 2=65536, 3, 4=5; applied x", "[4, 5]", null)]
    public void The_valid_parts_of_a_sidecar_note_are_parsed(string detail, string epochs, ulong? applied)
    {
        var noted = NotedSidecar.In([Note(detail)], RunNote.SidecarLost).Single();
        Assert.That((noted.RaftId, string.Join(' ', noted.Epochs), noted.Applied), Is.EqualTo(("n1", epochs, applied)));
    }

    [Test]
    public void Other_events_yield_no_noted_sidecar()
    {
        RunEvent[] others = [Note(null), Note("n1"), Note("n1: 1=3") with { Name = RunNote.SidecarRebuilt }, Note("n1: 1=3") with { Kind = RunEventKind.FaultBegin }];
        Assert.That(NotedSidecar.In(others, RunNote.SidecarLost), Is.Empty);
    }

    private static RunEvent Note(string? detail) => new(1, RunEventKind.Note, RunNote.SidecarLost, ["n1"], detail);
}
