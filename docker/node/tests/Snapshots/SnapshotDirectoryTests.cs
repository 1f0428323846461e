using Elastickv.Node.Raft;
using Elastickv.Node.Snapshots;

namespace Elastickv.Node.Tests.Snapshots;

/// <summary>What a node keeps of its snapshots, also after it was killed in the midst of one.</summary>
public sealed class SnapshotDirectoryTests
{
    private TemporaryDirectory _directory;
    private SnapshotDirectory _snapshots;

    [SetUp]
    public void SetUp()
    {
        _directory = new TemporaryDirectory();
        _snapshots = new SnapshotDirectory(_directory.Path);
    }

    [TearDown]
    public void TearDown() => _directory.Dispose();

    [Test]
    public void Three_snapshots_are_kept_and_older_unrecorded_files_are_deleted()
    {
        WriteFile(15);
        foreach (var index in new ulong[] { 10, 20, 30, 40 })
            Record(index);
        WriteFile(50);

        Assert.Multiple(() =>
        {
            Assert.That(Names("fsm-snap"), Is.EqualTo(new ulong[] { 20, 30, 40, 50 }.Select(FsmSnapshot.FileName)));
            Assert.That(Names("snap"), Is.EqualTo(new ulong[] { 20, 30, 40 }.Select(index => SnapFile.FileName(1, index))));
        });
    }

    [Test]
    public void Unrecorded_files_left_by_crashes_are_deleted_at_the_next_snapshot()
    {
        Record(10);
        WriteFile(20);
        WriteFile(30);
        WriteFile(50);

        Record(40);

        Assert.That(Names("fsm-snap"), Is.EqualTo(new ulong[] { 10, 40, 50 }.Select(FsmSnapshot.FileName)));
    }

    [Test]
    public void A_file_that_is_written_again_does_not_count_under_its_old_record()
    {
        Record(10);
        Record(20);

        _snapshots.RemoveRecord(20);
        WriteFile(20);

        Assert.That(_snapshots.Newest()?.Metadata.Index, Is.EqualTo(10));
    }

    [Test]
    public void Cleanup_removes_only_temporary_files()
    {
        Record(10);
        foreach (var name in new[] { "fsm-snap/0000000000000014.fsm.tmp", "fsm-snap/incoming-1.tmp", "snap/0000000000000001-0000000000000014.snap.tmp" })
            File.WriteAllText(_directory.File(name), "half");

        _snapshots.RemoveLeftovers();

        Assert.That(Names("fsm-snap").Concat(Names("snap")), Is.EqualTo(new[] { FsmSnapshot.FileName(10), SnapFile.FileName(1, 10) }));
    }

    private void Record(ulong index) =>
        _snapshots.Record(new SnapshotMetadata(index, 1, new ConfState([1], [])), new FsmSnapshot(WriteFile(index), default, 0, 0));

    private string WriteFile(ulong index)
    {
        File.WriteAllText(_snapshots.PathOf(index), "rows");
        return _snapshots.PathOf(index);
    }

    private IEnumerable<string?> Names(string folder) => Directory.EnumerateFiles(_directory.File(folder)).Select(Path.GetFileName).Order(StringComparer.Ordinal);
}
