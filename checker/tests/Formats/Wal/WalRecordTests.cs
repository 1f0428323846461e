using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedWal;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Wal;

internal sealed class WalRecordTests
{
    [TestCase(2u, "0802 1001 1801", ExpectedResult = "")]
    [TestCase(2u, "0803 1001 1801", ExpectedResult = "a record holds no entry")]
    [TestCase(2u, "1001", ExpectedResult = "a record holds no entry")]
    [TestCase(2u, "1801 ff", ExpectedResult = "a record holds no entry")]
    [TestCase(4u, "0801", ExpectedResult = "a record of type Crc has unexpected contents")]
    [TestCase(3u, "0801 1801", ExpectedResult = "")]
    [TestCase(3u, "2001", ExpectedResult = "a record of type HardState has unexpected contents")]
    [TestCase(1u, "1a0161", ExpectedResult = "a record of type Metadata has unexpected contents")]
    [TestCase(5u, "1a0161", ExpectedResult = "")]
    [TestCase(5u, "ff", ExpectedResult = "a record of type Snapshot has unexpected contents")]
    public string Record_content_must_match_the_record_type(uint type, string data) =>
        Listed(Read(new ForgedWal().Append(type, Hex(data)).ToArray()).Damage.Select(damage => damage.Reason));

    [Test]
    public void A_record_with_nonzero_padding_is_damage()
    {
        var log = Read(Changed(new ForgedWal().Entry(1, 1, [1]).ToArray(0), ^1, 1));

        Assert.That(log.Damage.Single().Reason, Does.Contain("type Entry").And.Contain("checksum"));
        Assert.That((log.Terms.Runs.Count, log.Stops.Single().Stop.Reason), Is.EqualTo((0, WalStopReason.EndOfFile)));
    }

    /// <summary>Entries and snapshots of index and term, and commits.</summary>
    [TestCase("s11 e21", ExpectedResult = "installed 0, newest 1, committed 1, holes ")]
    [TestCase("s21 e31", ExpectedResult = "installed 2, newest 2, committed 2, holes ")]
    [TestCase("e11 s12", ExpectedResult = "installed 1, newest 1, committed 1, holes ")]
    [TestCase("e51 e62 s51 s31", ExpectedResult = "installed 0, newest 5, committed 0, holes ")]
    [TestCase("e11 c71 c61 s51", ExpectedResult = "installed 5, newest 5, committed 7, holes ")]
    [TestCase("e11 e31", ExpectedResult = "installed 0, newest 0, committed 0, holes (2, 2)")]
    [TestCase("s21 e51 s51 e71", ExpectedResult = "installed 2, newest 5, committed 2, holes (6, 6)")]
    [TestCase("s21 e51 s42", ExpectedResult = "installed 4, newest 4, committed 4, holes ")]
    [TestCase("s21 e51 e61 s41 e71", ExpectedResult = "installed 2, newest 4, committed 2, holes ")]
    public string Snapshots_and_hard_states_determine_the_installed_and_committed_indexes(string records)
    {
        var wal = new ForgedWal();
        foreach (var (kind, index, term) in records.Split(' ').Select(word => (word[0], (ulong)(word[1] - '0'), (ulong)(word[2] - '0'))))
        {
            _ = kind switch
            {
                'e' => wal.Entry(term, index, [1]),
                's' => wal.Append(5, [.. Field(1, index), .. Field(2, term)]),
                _ => wal.Append(3, [.. Field(1, term), .. Field(3, index)]),
            };
        }
        var log = Read(wal.ToArray());
        return $"installed {log.InstalledIndex}, newest {log.NewestSnapshot}, committed {log.Committed}, holes {Listed(log.Holes())}";
    }

    [TestCase("05 05", ExpectedResult = "True True")]
    [TestCase("00 05", ExpectedResult = "True True")]
    [TestCase("05 06", ExpectedResult = "True False")]
    public string A_CRC_record_must_match_the_running_checksum_once_the_chain_has_started(string sums) =>
        Listed(new WalSegment(FileOf([.. Hex(sums).SelectMany(sum => Hex($"0400000000000084 0804 10{sum:x2} 00000000"))])).Records().Select(record => record.Intact));

    [Test]
    public void An_entry_keeps_the_file_and_offsets_of_its_record()
    {
        var entry = WalEntry.Parse(new WalRecord(WalRecordType.Entry, ForgedWal.EntryOf(1, 2, []), 8, 32, Intact: true), "f")!;

        Assert.That((entry.File, entry.Offset, entry.End), Is.EqualTo(("f", 8L, 32L)));
    }

    private static WalLog Read(byte[] segment)
    {
        var log = new WalLog(ImageOf(FileOf(segment, "wal/0.wal"), FileOf(Filled(20), "backup/0.wal")));
        _ = log.Entries().Count();
        return log;
    }
}
