using Elastickv.Jepsen.Checker.Disks.Accounts;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Accounts;

/// <summary>Every byte of a disk is explained; what nobody can explain and looks like a value is a doubt, however it was changed.</summary>
internal sealed class AccountCheckerTests
{
    private readonly Random _random = new(19);

    [Test]
    public void Every_byte_on_the_disk_of_a_real_node_is_explained([Values("phase0", "phase1", "phase2", "rotated")] string capture)
    {
        var result = Check(Captured.Image(capture));

        Assert.Multiple(() =>
        {
            Assert.That(result.Findings, Is.Empty);
            Assert.That(result.Looked.GetValueOrDefault("unexplained"), Is.Zero);
            Assert.That(result.Looked["parsed"], Is.GreaterThan(5_000));
        });
    }

    [Test]
    public void A_table_and_a_database_are_explained_to_their_last_byte()
    {
        var disk = new Disk("n1")
            .With("data/n1/fsm.db/000033.sst", RealNode.Read("upstream/tables.sst.gz"))
            .With("data/n1/fsm.db/rows.sqlite", RealNode.Read("sqlite/keyed.db.gz"))
            .With("data/n1/fsm.db/rows.sqlite-wal", RealNode.Read("sqlite/keyed.db-wal.gz"));

        Assert.That(Check(disk.Image).Looked.GetValueOrDefault("unexplained"), Is.Zero);
    }

    [Test]
    public void A_frame_that_a_kill_cut_short_is_explained_by_its_salts([Values(24, 100)] int length, [Values] bool isOwn)
    {
        var log = RealNode.Read("sqlite/keyed.db-wal.gz");
        var disk = new Disk("n1")
            .With("data/n1/fsm.db/rows.sqlite", RealNode.Read("sqlite/keyed.db.gz"))
            .With("data/n1/fsm.db/rows.sqlite-wal", [.. log, .. log.AsSpan(isOwn ? 32 : 33, length)]);

        Assert.That(Check(disk.Image).Looked.GetValueOrDefault("unexplained"), isOwn ? Is.Zero : Is.Positive);
    }

    [TestCase("snap/0000000000000002-000000000000119b.snap")]
    [TestCase("snap/0000000000000002-000000000000119b.snap.tmp")]
    public void A_snapshot_token_is_parsed_even_under_its_temporary_name(string name)
    {
        var token = Convert.FromHexString("088DBFB6820F123C0A11454B565401000000000000119B12668A9712270A2008C0A9E3AAFBE0DED90808A6B0E3AAFBA0DFD90808D9B3E3AAFBC0DFD9082800109B231802");

        var result = Check(new Disk("n1").With("data/n1/" + name, token).Image);

        Assert.Multiple(() =>
        {
            Assert.That(result.Looked.GetValueOrDefault("unexplained"), Is.Zero);
            Assert.That(result.Looked["parsed"], Is.EqualTo(token.Length));
        });
    }

    [Test]
    public void A_temporary_snapshot_truncated_at_any_point_gives_no_finding()
    {
        var file = Captured.Image("rotated").Files.Last(file => file.Name.EndsWith(".fsm", StringComparison.Ordinal));
        var content = Captured.Bytes(file);

        for (var i = 0; i < 200; i++)
        {
            var result = Check(new Disk("n1").With(file.Path + ".tmp", content[.._random.Next(8, content.Length)]).Image);
            Assert.That(result.Findings, Is.Empty);
        }
    }

    [TestCase("/wal/")]
    [TestCase(".fsm")]
    [TestCase("000004.log")]
    public void An_obfuscated_value_appended_to_any_known_file_is_inconclusive(string place)
    {
        var image = Captured.Image("rotated");
        var file = image.Files.Last(file => file.Path.Contains(place, StringComparison.Ordinal) && !file.Path.EndsWith(".tmp", StringComparison.Ordinal));
        byte[] content = [.. Captured.Bytes(file), .. new byte[40], .. Changed()];

        var result = Check(image with { Files = image.Files.Replace(file, DiskFile.Of(file.Path, content)) });

        AssertTold(result, file.Path, content.Length - Changed().Length);
    }

    [Test]
    public void An_obfuscated_value_in_an_unknown_file_is_inconclusive()
    {
        var image = Captured.Image("rotated");

        AssertTold(Check(image with { Files = image.Files.Add(DiskFile.Of("data/n1/cache.bin", Changed())) }), "data/n1/cache.bin", 0);
    }

    [Test]
    public void An_obfuscated_value_in_an_unknown_sidecar_field_is_inconclusive()
    {
        var image = Captured.Image("rotated");
        var sidecar = image.Files.Single(file => file.Name == "keys.json");
        var text = System.Text.Encoding.UTF8.GetString(Captured.Bytes(sidecar));
        var changed = text.Insert(text.IndexOf('{', StringComparison.Ordinal) + 1, $"\"note\": \"{Convert.ToBase64String(Changed())}\",");

        var result = Check(image with { Files = image.Files.Replace(sidecar, DiskFile.Of(sidecar.Path, System.Text.Encoding.UTF8.GetBytes(changed))) });

        AssertTold(result, sidecar.Path, 1);
    }

    /// <summary>The checksum of a record covers its content only.</summary>
    [Test]
    public void An_obfuscated_value_in_an_unknown_log_record_field_is_inconclusive()
    {
        byte[] record = [.. ForgedWal.Field(1, 1), .. ForgedWal.Field(2, 0), .. ForgedWal.Field(4, Changed())];
        byte[] content = [.. new ForgedWal().Entry(1, 1, [1]).ToArray(preallocated: 0), .. ForgedSnapshot.Little((ulong)record.Length), .. record, .. new byte[600]];

        AssertTold(
            Check(new Disk("n1").With("data/n1/wal/0000000000000000-0000000000000000.wal", content).Image),
            "data/n1/wal/0000000000000000-0000000000000000.wal",
            content.Length - 600 - Changed().Length);
    }

    [Test]
    public void Old_records_in_a_recycled_log_file_give_no_finding()
    {
        var older = new ForgedPebbleLog(4);
        for (var i = 0; i < 40; i++)
            older.Batch((ulong)i + 1, ("k"u8.ToArray(), Bytes(3_000)));
        var newer = new ForgedPebbleLog(7).Batch(99, ("k"u8.ToArray(), Bytes(1_000))).ToArray();
        var content = older.ToArray();
        newer.CopyTo(content, 0);

        var result = Check(new Disk("n1").With("data/n1/fsm.db/000007.log", content).Image);

        Assert.That(result.Findings, Is.Empty);
        Assert.That(result.Looked["left-behind"], Is.GreaterThan(90_000));
    }

    [Test]
    public void Plain_text_notes_count_as_unexplained_but_stay_valid()
    {
        var result = Check(new Disk("n1").With("data/n1/README", "do not delete this folder: it is the data of the first node, see the handbook\n"u8.ToArray()).Image);

        Assert.That((result.Verdict, result.Looked["unexplained"] > 0), Is.EqualTo((Verdict.Valid, true)));
    }

    private static void AssertTold(CheckResult result, string file, long offset)
    {
        Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
        var finding = result.Findings.Single();
        Assert.That((finding.Kind, finding.File), Is.EqualTo(("bytes-unexplained", file)));
        // The checksum at the end of a snapshot is none any more.
        Assert.That(finding.Offset, Is.InRange(offset - 44, offset));
    }

    private static byte[] Changed() => [.. "qT5vZ1mW8sRk3LxYb7NcqT5vZ1mW8sRk3LxYb7Nc"u8.ToArray().Select((value, i) => (byte)(value ^ (0xA5 + (37 * i))))];

    private static CheckResult Check(DiskImage image) =>
        new AccountChecker().Check(TestRun.Of([image], [], kek: RealNode.Kek), CancellationToken.None);

    private byte[] Bytes(int count)
    {
        var bytes = new byte[count];
        _random.NextBytes(bytes);
        return bytes;
    }
}
