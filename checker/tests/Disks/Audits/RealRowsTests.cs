using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>Rows that the real node wrote give no finding, and a loss that is planted in them does.</summary>
internal sealed class RealRowsTests
{
    /// <summary>They hold the route catalog, a transaction that starts at 1, and retried transactions.</summary>
    [Test]
    public void Every_row_is_explained_by_the_log_and_value_parts_are_accounted_for([Values("redis-mix", "dynamodb", "s3")] string name)
    {
        var cut = new RealCut(name);

        var (envelopes, replicas) = (cut.Envelopes(), cut.Replicas());

        Assert.That(envelopes.Findings.Concat(replicas.Findings).Said(), Is.Empty);
        Assert.That(replicas.Looked["states-explained-by-log"], Is.EqualTo(1));
        Assert.That(replicas.Looked["rows-compared-with-log"], Is.EqualTo(Versions(cut).Count(row => !row.IsRouteCatalog)));
        Assert.That(Versions(cut).Count(row => row.IsRouteCatalog), Is.EqualTo(5));
        Assert.That(envelopes.Looked["parts-booked"], Is.Positive);
        Assert.That(envelopes.NotTested.Select(part => part.Name), Does.Not.Contain("part-versions"));
    }

    [Test]
    public void Envelopes_of_version_2_are_opened_and_compared()
    {
        var result = new RealCut("envelope-v2").Envelopes();

        Assert.That(result.Findings.Where(found => found.Kind.StartsWith("envelope", StringComparison.Ordinal)).Said(), Is.Empty);
        Assert.That(result.Looked["opened-rows"], Is.EqualTo(result.Looked["sealed-rows"]));
        Assert.That(result.Looked["values-compared"], Is.EqualTo(3));
    }

    [Test]
    public void A_row_that_no_entry_wrote_is_found_in_a_log_that_begins_at_timestamp_1()
    {
        var cut = new RealCut("redis-mix");
        cut.Disk.Put(Sealer.Clear("!lst|itm|planted", Versions(cut).Max(row => row.CommitTimestamp) + 1, [1]));

        Assert.That(Violations(cut.Replicas()), Is.EqualTo(new[] { ("row-not-logged", "!lst|itm|planted") }));
    }

    [Test]
    public void The_write_that_follows_a_retried_transaction_is_compared_with_the_log()
    {
        var cut = new RealCut("redis-mix");
        var requests = new WalLog(cut.Disk.Image).Entries().Where(entry => entry.Type == 0 && !entry.Data.IsEmpty)
            .SelectMany(entry => WriteRequest.Of(entry.Data[9..])).ToList();
        var retry = requests.First(request => request.Previous != 0);
        var next = Versions(cut).First(row => row.CommitTimestamp > retry.Commit && !row.Body.IsEmpty
            && retry.Rows.Any(asked => asked.UserKey.Span.SequenceEqual(row.UserKey.Span)));
        Remove(cut, row => row.Key.Span.SequenceEqual(next.Key.Span));

        Assert.That(requests.Select(request => request.Commit), Does.Contain(retry.Previous));
        Assert.That(Violations(cut.Replicas()), Is.EqualTo(new[] { ("log-not-applied", PrintableKey.Of(next.UserKey.Span)) }));
    }

    [TestCase("redis-mix", CanaryType.ListItem)]
    [TestCase("redis-mix", CanaryType.HashField)]
    [TestCase("redis-mix", CanaryType.StreamEntry)]
    [TestCase("dynamodb", CanaryType.ListItem)]
    [TestCase("s3", CanaryType.ObjectPart)]
    public void A_lost_part_is_found(string name, string type)
    {
        var cut = new RealCut(name);
        var lost = cut.Canaries.First(canary => canary.Type == type && canary.Acked);
        Remove(cut, row => Holds(row, lost));

        var found = cut.Envelopes().Findings;

        Assert.That(found.Select(one => one.Kind), Is.Not.Empty.And.All.EqualTo("lost-version"));
        Assert.That(found.Select(one => one.Key), Does.Contain(lost.Key));
    }

    [TestCase(CanaryType.ListItem, "x")]
    [TestCase(CanaryType.StreamEntry, "x")]
    [TestCase(CanaryType.HashField, "")]
    public void A_part_that_was_written_twice_is_found(string type, string otherPlace)
    {
        var cut = new RealCut("redis-mix");
        var doubled = cut.Canaries.First(canary => canary.Type == type && canary.Acked);
        var row = Versions(cut).Single(row => Holds(row, doubled));
        byte[] key = [.. row.UserKey.Span, .. RawBytes.Utf8(otherPlace), .. ForgedSnapshot.Big(~(row.CommitTimestamp - 1))];
        cut.Disk.Put(new ForgedRow(key, row.Value.ToArray()));

        Assert.That(Violations(cut.Envelopes()), Is.EqualTo(new[] { ("value-twice", doubled.Key) }));
    }

    [Test]
    public void An_item_that_moved_to_another_row_is_not_doubled()
    {
        var cut = new RealCut("redis-mix");
        var moved = cut.Canaries.First(canary => canary.Type == CanaryType.ListItem && canary.Acked);
        var row = Versions(cut).Single(row => Holds(row, moved));
        var later = ForgedSnapshot.Big(~(row.CommitTimestamp + 1));
        cut.Disk.Put(
            new ForgedRow([.. row.UserKey.Span, .. later], [1, .. new byte[8]]),
            new ForgedRow([.. row.UserKey.Span, 1, .. later], row.Value.ToArray()));

        Assert.That(cut.Envelopes().Findings.Said(), Is.Empty);
    }

    [Test]
    public void An_element_that_a_DynamoDB_item_holds_twice_is_found()
    {
        var cut = new RealCut("dynamodb");
        var doubled = cut.Canaries.First(canary => canary.Type == CanaryType.ListItem && canary.Acked);
        var row = Versions(cut).Last(row => Holds(row, doubled));
        cut.Disk.Put(new ForgedRow(row.Key.ToArray(), [.. row.Value.Span, .. doubled.Value.Span]));

        Assert.That(Violations(cut.Envelopes()), Is.EqualTo(new[] { ("value-twice", doubled.Key) }));
    }

    [Test]
    public void A_tombstone_at_the_string_key_of_a_list_gives_no_finding()
    {
        var cut = new RealCut("redis-mix");
        var list = cut.Canaries.First(canary => canary.Type == CanaryType.ListItem && canary.Acked);
        cut.Disk.Put(Sealer.Tombstone("!redis|str|" + list.Key, Versions(cut).Max(row => row.CommitTimestamp)));

        Assert.That(cut.Envelopes().Findings.Said(), Is.Empty);
    }

    /// <summary>The mark is half an hour before the run, just after its first write, or above the lost version.</summary>
    [TestCase("before", true)]
    [TestCase("within", true)]
    [TestCase("above", false)]
    public void A_lost_version_is_found_above_the_retention_mark(string place, bool isFound)
    {
        var cut = new RealCut("redis-mix");
        var strings = Versions(cut).Where(row => row.Key.Span.StartsWith("!redis|str|r"u8)).OrderBy(row => row.CommitTimestamp).ToList();
        var lost = strings[strings.Count / 2];
        var mark = place switch
        {
            "before" => strings[0].CommitTimestamp - (1_800_000UL << 16),
            "within" => strings[0].CommitTimestamp,
            _ => lost.CommitTimestamp + 1,
        };
        Remove(cut, row => row.Key.Span.SequenceEqual(lost.Key.Span));
        cut.Disk.Put(Sketch.Meta("min_retained_ts", mark));

        var envelopes = cut.Envelopes();

        Assert.That(envelopes.Findings.Any(found => found.Kind is "lost-version" or "lost-value"), Is.EqualTo(isFound));
        Assert.That(cut.Replicas().Findings.Any(found => found.Kind == "log-not-applied"), Is.EqualTo(isFound));
        Assert.That(envelopes.NotTested.Any(part => part.Name == "old-versions"), Is.EqualTo(place != "before"));
    }

    private static bool Holds(StoredRow row, Canary canary) => row.Value.Span.IndexOf(canary.Value.Span) >= 0;

    private static List<StoredRow> Versions(RealCut cut) =>
        [.. RowSources.Of(cut.Disk.Image).SelectMany(source => source.Read()).Where(row => row.Kind == RowKind.Version)];

    private static void Remove(RealCut cut, Func<StoredRow, bool> isLost) =>
        cut.Disk.Store(batches => batches.ForEach(
            batch => batch.RemoveAll(operation => isLost(new(operation.Key, operation.Value, 0)))));

    private static IEnumerable<(string Kind, string? Key)> Violations(CheckResult result) =>
        result.Findings.Where(found => !found.IsDoubt).Select(found => (found.Kind, found.Key));
}
