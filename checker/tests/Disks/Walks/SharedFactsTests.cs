using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Walks;

internal sealed class SharedFactsTests
{
    private const ulong SealedIndex = 900;

    private readonly DiskImage _image = Sketch.Node("n1", Sketch.Register(SealedIndex, 1, "n2", 7))
        .WithSnapshot(10, Sketch.Writer(1, "n1")).Image("final");

    [Test]
    public void A_group_with_a_corrected_history_reads_no_file_again()
    {
        var opened = new List<string>();
        var run = Sketch.RunOf(_image with { Files = [.. _image.Files.Select(file => file with { Open = () => Open(file) })] });
        using var keys = new DiskKeys(run);
        _ = KnownWriters.Of(new RaftGroups(run).DefaultRun, keys);
        var corrected = new RaftGroups(run with { History = new History([]) }).DefaultRun;
        opened.Clear();

        var writers = KnownWriters.Of(corrected, keys);

        Assert.That(writers.Count, Is.EqualTo(2));
        Assert.That(opened, Is.Empty);

        Stream Open(DiskFile file)
        {
            opened.Add(file.Path);
            return file.Open();
        }
    }

    [Test]
    public void A_log_that_was_read_without_the_keys_is_read_again_with_them()
    {
        using var without = new DiskKeys(Sketch.RunOf(_image) with { Kek = default });
        using var keys = new DiskKeys(Sketch.RunOf(_image));

        Assert.That(KeyEntries.Of(_image, without).All, Is.Empty);
        Assert.That(KeyEntries.Of(_image, keys).All.Single().Index, Is.EqualTo(SealedIndex));
    }

    [Test]
    public void Cached_damage_is_reported_to_every_checker()
    {
        var image = Sketch.Node("n1").WithFile("data/n1/fsm-snap/000000000000000a.fsm", [1, 2, 3]).Image("final");

        foreach (var notes in (AuditNotes[])[new(), new()])
        {
            Assert.That(ReplicaStates.Of(image, notes), Is.Empty);
            Assert.That(notes.Result().Findings.Single().Kind, Is.EqualTo("unreadable"));
        }
    }
}
