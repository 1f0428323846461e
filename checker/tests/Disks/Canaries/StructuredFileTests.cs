using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class StructuredFileTests
{
    private const string Snapshot = "data/fsm-snap/0000000000000190.fsm";
    private const string Log = "data/fsm.db/000004.log";

    [Test]
    public void An_empty_file_has_no_format() => Assert.That(StructuredFile.Is(DiskFile.Of(Log, [])), Is.False);

    [Test]
    public void Table_blocks_and_their_damage_are_reported_by_file_offset([Values(Snapshot, "data/fsm.db/000004.sst")] string path)
    {
        var table = ForgedTable.Of([Sealer.Clear("a", 1, [1]), Sealer.Clear("b", 1, Scans.Control), Sealer.Clear("c", 1, Scans.Late)], rowsInABlock: 1);
        table[table.AsSpan().IndexOf(Scans.Control)] ^= 1;
        var content = path == Snapshot ? ForgedSnapshot.OfTables(9, table) : table;

        // The second block is not compressed: three lengths, a key of 17 bytes, a header of 9, the value, 8 bytes of restarts and a trailer of 5.
        var second = content.AsSpan().IndexOf(Scans.Control.AsSpan(1)) - 1 - 29;
        var findings = Check(path, content).Findings;

        Assert.That(findings[0].Offset, Is.EqualTo(second + 29 + Scans.Control.Length + 13));
        Assert.That(findings[0].Message, Does.Contain(", as a compressed table block,"));
        Assert.That(findings.Select(finding => finding.Message), Has.Some.EndsWith($"block is wrong (at offset {second})"));
    }

    [Test]
    public void The_blocks_of_a_snapshot_that_was_cut_off_are_searched()
    {
        var snapshot = ForgedSnapshot.OfTables(9, ForgedTable.Of([Sealer.Clear("c", 1, Scans.Late)]));

        Assert.That(Check(Snapshot, snapshot[..^30]).Findings[0].Message, Does.Contain("as a compressed table block"));
    }

    [Test]
    public void Log_records_after_damage_are_still_searched()
    {
        var log = new ForgedPebbleLog(4).Record(new byte[20]).Record(new byte[20]).Record(Scans.Late).ToArray();
        log[50] ^= 1;

        Assert.That(Check(Log, log).Findings.Select(finding => finding.Message), Is.EqualTo(new[]
        {
            "a value of key k, written in phase2, is in cleartext, as a log record, in the store of n1, which must be encrypted since phase1",
            $"{Log} of n1 could not be read: 31 bytes are not part of the log, although the log continues after them (at offset 31)",
        }));
    }

    [Test]
    public void A_database_with_missing_pages_is_inconclusive() =>
        Assert.That(Check("data/fsm.db/store", RealNode.Read("sqlite/rowid.db.gz")[..8192])
            .Findings.Select(finding => finding.Kind), Does.Contain("unreadable-file"));

    private static CheckResult Check(string path, byte[] content) => Scans.Check(Scans.Run([Scans.NewDisk().With(path, content)]));
}
