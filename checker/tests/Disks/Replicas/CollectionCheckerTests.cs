using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Replicas;

/// <summary>The disk of a real node before its collector ran, which then kept 12 of the 63 versions of k*.</summary>
internal sealed class CollectionCheckerTests
{
    [Test]
    public void A_run_without_a_collection_is_inconclusive() => Assert.That(
        new CollectionChecker().Check(new RealCut("aged").Run, default).Verdict, Is.EqualTo(Verdict.Unknown));

    [Test]
    public void A_retention_mark_without_deletions_is_inconclusive()
    {
        var cut = new RealCut("aged");
        cut.Disk.Put(
            Sketch.Meta("min_retained_ts", Rows(cut.Disk.Image).Where(IsString).Max(row => row.CommitTimestamp)));

        Assert.That(
            new CollectionChecker().Check(cut.Run with { Disks = [cut.Disk.Image] }, default).Verdict,
            Is.EqualTo(Verdict.Unknown));
    }

    [Test]
    public void Replicas_may_differ_in_old_versions()
    {
        var run = Collect(_ => false);

        Assert.That(run.Disks.Select(disk => Rows(disk).Count(IsString)), Is.EqualTo([63, 12]));
        Assert.That(new CollectionChecker().Check(run, default).Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(new ReplicaChecker().Check(run, default).Violations, Is.Empty);
    }

    [Test]
    public void A_report_says_that_no_collection_was_seen_unless_one_run_shows_it()
    {
        var (without, with) = (Judge(new RealCut("aged").Run), Judge(Collect(_ => false)));

        Assert.That(CollectionChecker.DescribeUnseen([without]), Has.Length.EqualTo(1));
        Assert.That(CollectionChecker.DescribeUnseen([without, with]), Is.Empty);

        static RunVerdict Judge(RunRecord run) => RunVerdict.Judge(run, [new CollectionChecker()], default);
    }

    [Test]
    public void A_collected_live_value_is_a_violation()
    {
        var found = new CollectionChecker().Check(Collect(IsString), default).Violations;

        Assert.That(found.Select(one => (one.Kind, one.Node)).Distinct(), Is.EqualTo([("live-value-collected", "n1")]));
    }

    [Test]
    public void A_collected_tombstone_is_not_a_violation() => Assert.That(
        new CollectionChecker().Check(Collect(row => IsString(row) && row.Header.IsTombstone), default).Findings,
        Is.Empty);

    [Test]
    public void A_collected_deletion_above_a_remaining_value_is_a_violation()
    {
        var run = Collect(row => IsString(row) && row.Header.IsTombstone, keepsOld: true);

        var found = new CollectionChecker().Check(run, default).Violations;

        Assert.That(found.Select(one => (one.Kind, one.Node)).Distinct(), Is.EqualTo([("deletion-collected", "n1")]));
    }

    [Test]
    public void A_collected_registry_row_is_a_violation() => Assert.That(
        new ReplicaChecker().Check(Collect(row => row.Kind == RowKind.Registry), default).Violations,
        Has.Some.Property(nameof(Finding.Kind)).EqualTo("replica-differs"));

    private static bool IsString(StoredRow row) =>
        row.Kind == RowKind.Version && row.Key.Span.StartsWith("!redis|str|k"u8);

    private static IEnumerable<StoredRow> Rows(DiskImage disk) =>
        ReplicaStates.Of(disk, new AuditNotes()).Single(state => !state.IsSnapshot).Read();

    /// <summary>n1 keeps only the newest version of each key, and its copy n2 has not collected yet.</summary>
    private static RunRecord Collect(Func<StoredRow, bool> alsoRemoves, bool keepsOld = false)
    {
        var cut = new RealCut("aged");
        var before = cut.Disk.Image with { Node = "n2" };
        var newest = Rows(before).Where(row => row.Kind == RowKind.Version)
            .ToLookup(KeyOf, row => row.CommitTimestamp, StringComparer.Ordinal);
        cut.Disk.Store(batches =>
        {
            batches.ForEach(batch => batch.RemoveAll(operation => IsRemoved(new(operation.Key, operation.Value, 0))));
            batches.RemoveAll(batch => batch.Count == 0);
        });
        cut.Disk.Put(Sketch.Meta("min_retained_ts", newest.Max(versions => versions.Max())));
        return cut.Run with { Disks = [before, cut.Disk.Image] };

        bool IsRemoved(StoredRow row) => alsoRemoves(row)
            || (!keepsOld && row.Kind == RowKind.Version
                && newest[KeyOf(row)].Any(other => other > row.CommitTimestamp));

        static string KeyOf(StoredRow row) => Convert.ToHexString(row.UserKey.Span);
    }
}
