using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>An unknown format switches checks off and accuses nobody. Harm switches nothing off.</summary>
internal sealed class FormatControlTests
{
    private ForgedCluster _cluster = null!;

    [SetUp]
    public void CreateCluster()
    {
        _cluster = new();
        _cluster.FillLog();
    }

    [Test]
    public void Known_formats_switch_nothing_off() => Assert.That(Audit(_cluster.Run()), Is.EqualTo(("", "")));

    [Test]
    public void Keys_of_another_encoding_switch_off_the_checks_of_rows()
    {
        Recode();

        Assert.That(Audit(_cluster.Run()), Is.EqualTo(("", BlindChecks.SnapshotRows)));
    }

    [Test]
    public void Escaped_zeros_that_only_the_registry_shows_are_another_encoding()
    {
        foreach (var row in ListRows().Where(row => row.Key.AsSpan().StartsWith("!encryption|writers|"u8)))
            row.Key = [.. row.Key.SelectMany(part => part == 0 ? [0, 0xFF] : new[] { part })];

        Assert.That(Audit(_cluster.Run()), Is.EqualTo(("", BlindChecks.SnapshotRows)));
    }

    [Test]
    public void Cleartext_is_found_under_keys_of_another_encoding()
    {
        var value = _cluster.Canaries[^1].Value;
        _cluster["n2"].Row(_cluster.Canaries[^1].Key).Value = [.. new byte[9], .. Sealer.StringBody(value.Span)];
        Recode();

        Assert.That(Audit(_cluster.Run()).Kinds, Is.EqualTo("canary-leak"));
    }

    [Test]
    public void A_moved_envelope_is_found_under_keys_of_another_encoding()
    {
        Recode();
        var rows = _cluster["n2"].Snapshots[ForgedCluster.LastSnapshot].FindAll(row => row.Value is [2, _, .., _]);
        (rows[0].Value, rows[1].Value) = (rows[1].Value, rows[0].Value);

        Assert.That(Audit(_cluster.Run()).Kinds, Does.Contain("envelope-broken"));
    }

    [TestCase(false, "")]
    [TestCase(true, "lost-value")]
    public void A_store_that_skipped_a_write_is_found_under_keys_of_another_encoding(bool isSkipped, string kinds)
    {
        // The write at 325 goes to the key of the write at 225.
        var at = _cluster.Canaries.FindIndex(canary => canary.Key == "k0325");
        _cluster.Canaries[at] = _cluster.Canaries[at] with { Key = "k0225" };
        var skipped = _cluster["n2"].Row("k0325");
        Recode();
        foreach (var node in _cluster.Nodes)
        {
            var rows = node.Snapshots[ForgedCluster.LastSnapshot].Where(row => !isSkipped || row != skipped);
            node.Extra[$"data/{node.Name}/fsm.db/000002.log"] =
                new ForgedPebbleLog(2).Batch(10, [.. rows.Select(row => (row.Key, row.Value))]).ToArray();
        }

        var (found, off) = Audit(_cluster.Run());

        Assert.That(found, Is.EqualTo(kinds));
        Assert.That(off, Does.Contain(BlindChecks.Replicas));
    }

    [Test]
    public void A_wrong_aad_in_every_row_is_no_unknown_format()
    {
        foreach (var row in ListRows().Where(row => row.Value.Length > 50 && row.Value[0] == 2))
            row.Value = [.. row.Value[..^1], (byte)~row.Value[^1]];

        var (kinds, off) = Audit(_cluster.Run());

        Assert.That((kinds.Contains("envelope-broken", StringComparison.Ordinal), off), Is.EqualTo((true, "")));
    }

    [Test]
    public void Rows_that_every_node_has_lost_are_no_unknown_format()
    {
        foreach (var rows in _cluster.Nodes.SelectMany(node => node.Snapshots.Values))
            rows.RemoveAll(row => row.Key.AsSpan().StartsWith("!redis|str|"u8));

        var (kinds, off) = Audit(_cluster.Run());

        Assert.That((kinds.Length > 0, off), Is.EqualTo((true, "")));
    }

    [Test]
    public void A_log_under_another_name_keeps_its_late_cutover()
    {
        var renamed = Rename(_cluster.Run(), path => path.Replace("/wal/", "/journal/", StringComparison.Ordinal)
            .Replace("/fsm-snap/", "/images/", StringComparison.Ordinal)
            .Replace(".fsm", ".v3", StringComparison.Ordinal));

        Assert.That(Audit(renamed), Is.EqualTo(("", BlindChecks.KnownFiles)));
    }

    [Test]
    public void Segments_under_other_names_are_the_log([Values("wal", "journal")] string folder, [Values] bool hasCopy)
    {
        var segment = _cluster["n1"].Image("final").Files[0];
        if (hasCopy)
            _cluster["n1"].Extra["data/n1/kept-for-support/1.seg"] = segment.ReadContent().ToArray();
        var renamed = Rename(_cluster.Run(), path => path.Replace("/wal/", $"/{folder}/", StringComparison.Ordinal)
            .Replace(segment.Name, "1.seg", StringComparison.Ordinal));

        var (kinds, off) = Audit(renamed);

        Assert.That(kinds, hasCopy ? Does.Contain("canary-leak") : Is.Empty);
        Assert.That(off, Is.EqualTo(BlindChecks.KnownFiles));
    }

    [Test]
    public void Cleartext_in_a_renamed_snapshot_keeps_the_signature_of_snapshots()
    {
        _cluster["n1"].Extra["data/n1/fsm-snap/0000000000000002.fsm"] = _cluster.Canaries[^1].Value.ToArray();
        var renamed = Rename(_cluster.Run(), path => path.Replace("/fsm-snap/", "/images/", StringComparison.Ordinal));

        var verdict = RunVerdict.Judge(FormatControl.Apply(renamed), [new CanaryScanChecker()], CancellationToken.None);

        Assert.That(
            FindingCounts.Of(verdict.Results).Select(count => count.Signature),
            Is.All.EqualTo(Signatures.ClearSnapshots).And.Not.Empty);
    }

    [Test]
    public void A_copy_of_the_log_does_not_get_its_late_cutover()
    {
        var segment = _cluster["n1"].Image("final").Files[0];
        _cluster["n1"].Extra[$"data/n1/journal/{segment.Name}"] = segment.ReadContent().ToArray();

        Assert.That(Audit(_cluster.Run()).Kinds, Does.Contain("canary-leak"));
    }

    [TestCase(200, "")]
    [TestCase(5000, "bytes-unexplained?")]
    public void A_snapshot_that_no_layer_opens_is_doubted_if_it_can_hide_values(int length, string kinds)
    {
        byte[] body = [.. "EKVTHLC1"u8, .. new byte[8], .. "EKVROWS9"u8, .. _cluster.Bytes(length)];
        _cluster["n1"].Extra["data/n1/fsm-snap/0000000000000002.fsm"] =
            [.. body, .. ForgedSnapshot.Big(Checker.Formats.Bytes.Crc32C.Update(0, body))];

        Assert.That(Audit(_cluster.Run()), Is.EqualTo((kinds, BlindChecks.SnapshotRows)));
    }

    [Test]
    public void One_entry_of_an_unknown_type_names_the_comparison_with_the_log_as_not_tested()
    {
        var index = _cluster["n1"].Log.First(entry => entry.Data is [1, _, _, _, _, _, _, _, _, 0, ..]).Index;
        foreach (var entry in _cluster.Nodes.SelectMany(node => node.Log).Where(entry => entry.Index == index))
            entry.Data = [.. entry.Data[..9], 0x7E, .. entry.Data[10..]];

        Assert.That(Audit(_cluster.Run()), Is.EqualTo(("", BlindChecks.LoggedRows)));
    }

    [Test]
    public void Requests_under_the_tag_of_a_clock_lease_switch_off_the_checks_of_entries()
    {
        foreach (var node in _cluster.Nodes)
        {
            node.Log.RemoveAll(entry => entry.Index > ForgedCluster.RaftCutover && entry.Index is not (300 or 301));
            foreach (var entry in node.Log.Where(entry => entry.Data is [1, _, _, _, _, _, _, _, _, 0, ..]))
                entry.Data = [.. entry.Data[..9], 2, .. entry.Data[10..]];
        }

        var (kinds, off) = Audit(_cluster.Run());

        Assert.That(off, Is.EqualTo($"{BlindChecks.KeyEntries} {BlindChecks.LoggedRows}"));
        Assert.That(kinds, Does.Not.Contain("row-not-logged"));
    }

    private static (string Kinds, string Off) Audit(RunRecord run)
    {
        var results = DiskAudit.Run(run, CancellationToken.None);
        var kinds = results.SelectMany(result => result.Findings).Select(one => one.Kind + (one.IsDoubt ? "?" : ""));
        var off = results.SelectMany(result => result.NotTested)
            .Where(item => item.Reason == UntestedReason.UnknownFormat).Select(item => item.Name);
        return (Join(kinds), Join(off));

        static string Join(IEnumerable<string> words) =>
            string.Join(' ', words.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));
    }

    private static RunRecord Rename(RunRecord run, Func<string, string> rename) => run with
    {
        Disks =
        [
            .. run.Disks.Select(image =>
                image with { Files = [.. image.Files.Select(file => file with { Path = rename(file.Path) })] }),
        ],
    };

    private IEnumerable<ForgedRow> ListRows() =>
        _cluster.Nodes.SelectMany(node => node.Snapshots.Values).SelectMany(rows => rows);

    /// <summary>Puts a tenant before every key, and binds each envelope to its new key.</summary>
    private void Recode()
    {
        foreach (var row in ListRows())
        {
            byte[] key = [.. "t\0\0\0\u0001/"u8, .. row.Key];
            if (row.Key.AsSpan().StartsWith("!redis|"u8) && row.Value is [2, ..] value)
            {
                using var cipher = new AesGcm(_cluster.Keys[value[14]], 16);
                var plain = new byte[value.Length - 43];
                byte[] bound = [.. value[9..15], .. value[..9]];
                cipher.Decrypt(value[15..27], value[27..^16], value[^16..], plain, (byte[])[.. bound, .. row.Key]);
                row.Value = [.. value[..9], .. Sealer.Envelope(
                    _cluster.Keys[value[14]], value[14], value[15..27], plain, [.. bound, .. key], 0)];
            }

            row.Key = key;
        }
    }
}
