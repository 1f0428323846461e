using System.Text;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;
using Change = System.Action<
    Elastickv.Jepsen.Checker.Tests.Forge.ForgedCluster, Elastickv.Jepsen.Checker.Tests.Forge.ForgedNode>;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Claims;

/// <summary>Anything new is not tested until its line is added, and the line is then checked.</summary>
[Parallelizable(ParallelScope.Children)]
internal sealed class NewFormatsTests
{
    private const ulong Last = ForgedCluster.LastSnapshot;
    private const UntestedReason Unknown = UntestedReason.UnknownFormat;
    private const string Scratch = "fsm.db-migrate-1";
    private const string Idle = """{ "entry": "0e", "writes": [] }""";
    private const string Moves = """{ "entry": "0e", "writes": ["!lst|itm|"] }""";
    private const string Local = """{ "row": "!cache|", "is": "local" }""";
    private const string Small = """{ "row": "_migack", "is": "metadata", "max-bytes": 16 }""";
    private const string Store = """{ "store": "blobs.db" }""";

    private static readonly ulong Time = ForgedCluster.TimestampAt(390) + 7;

    private static readonly Dictionary<string, Change> Changes = new(StringComparer.Ordinal)
    {
        ["tag"] = Entry(0x0e, 1),
        ["reserved-tag"] = Entry(7, 1),
        ["operation"] = Entry(0, 0x22, 2, 0x08, 3),
        ["phase"] = Entry(0, 0x10, 4),
        ["key-operation"] = Entry(5, 1, 6),
        ["clear-tag"] = (_, node) => node.Entry(390).Data = Sealer.Proposal(390, [0x0e, 1]),
        ["item"] = Row((cluster, node) => Seal(cluster, node, "!lst|itm|a")),
        ["item-on-n1"] = (cluster, node) => node.Snapshots[Last].AddRange(
            node.Name == "n1" ? [Seal(cluster, node, "!lst|itm|a")] : []),
        ["field"] = Row((cluster, node) => Seal(cluster, node, "!hs|fld|a")),
        ["cache"] = Row((cluster, node) => Seal(cluster, node, $"!cache|{node.Name}")),
        ["clear-cache"] = Row((_, _) => Sealer.Clear("!cache|a", Time, "text"u8)),
        ["metadata"] = Row((_, _) => new([.. "_migack"u8], [1, 0])),
        ["marker"] = Row((_, _) => new([.. "!encryption|writers|\0\0\0\0|\0\0"u8], new byte[12])),
        ["long-name"] = Row((_, _) => new([.. "_migpromote"u8], [1, .. new byte[29]])),
        ["large-metadata"] = Row((_, _) => new([.. "_migack"u8], new byte[17])),
        ["value-in-metadata"] = Row((cluster, _) => new([.. "_migack"u8], cluster.Canaries[^1].Value.ToArray())),
        ["tags"] = (_, node) => node.Snapshots[Last].AddRange(
            Enumerable.Range(0, 20).Select(at => new ForgedRow(Encoding.UTF8.GetBytes($"!tags|{at}"), new byte[60]))),
        ["pin-not-on-n3"] = (cluster, node) => node.Snapshots[Last].AddRange(
            node.Name == "n3" ? [] : [Seal(cluster, node, "!pin|a")]),
        ["sidecar"] = (_, node) => node.SidecarEdits = [("\"version\"", "\"version\": 3, \"was\"")],
        ["clear-store"] = (_, node) => AddStore(node, Sealer.Clear("!fs|chk|a", Time, "text"u8)),
        ["clear-scratch"] = (_, node) => AddStore(node, Sealer.Clear("!fs|chk|a", Time, "text"u8), Scratch),
        ["decrypted-scratch"] = (_, node) => AddStore(node, Decrypted(node), Scratch),
        ["decrypted-snapshot"] = (_, node) =>
            node.Extra[$"data/{node.Name}/fsm-snap/9.fsm.tmp"] = ForgedSnapshot.Of([Decrypted(node)], 0),
        ["bare-scratch"] = (_, node) => AddStore(node, new([.. "chunk"u8], new byte[2000]), Scratch),
        ["copied-scratch"] = (_, node) => AddStore(node, node.Row("k0050"), Scratch),
        ["sealed-store"] = (cluster, node) => AddStore(node, Seal(cluster, node, "!fs|chk|a")),
    };

    [TestCase("tag", Idle)]
    [TestCase("tag item", Moves)]
    [TestCase("reserved-tag", """{ "entry": "07", "writes": [] }""")]
    [TestCase("phase", """{ "entry": "phase 4", "writes": [] }""")]
    [TestCase("operation", """{ "entry": "operation 3", "writes": [] }""")]
    [TestCase("cache", Local)]
    [TestCase("metadata", Small)]
    [TestCase(
        "marker", """{ "row": "!encryption|writers|\u0000\u0000\u0000\u0000", "is": "metadata", "max-bytes": 32 }""")]
    [TestCase("metadata long-name", """{ "row": ["_migack", "_migpromote"], "is": "metadata", "max-bytes": 80 }""")]
    [TestCase("sidecar", """{ "version": "sidecar 3", "like": "sidecar 2" }""")]
    public void A_harmless_change_is_not_tested_until_its_line_is_added(string changes, string line)
    {
        var before = Audit(changes, "");

        Assert.That(before.Verdict, Is.EqualTo(changes == "sidecar" ? Verdict.Unknown : Verdict.Valid));
        Assert.That(string.Join(", ", SuggestedLines.Of(before.Results)), Is.EqualTo(line));
        Assert.That(Audit(changes, line).Results.SelectMany(result => result.Findings), Is.Empty);
        Assert.That(Audit(changes, line).NotTested.Select(item => item.Reason), Has.No.Member(Unknown));
    }

    [Test]
    public void The_offered_lines_do_not_excuse_a_row_that_one_replica_lacks()
    {
        const string Damage = "tag pin-not-on-n3";
        var lines = string.Join(", ", SuggestedLines.Of(Audit(Damage, "").Results));

        Assert.That(FindViolations(Damage, lines).Select(one => one.Kind), Has.Member("replica-differs"));
    }

    [TestCase("key-operation")]
    [TestCase("tags")]
    public void New_cryptography_and_many_clear_rows_have_no_line(string change)
    {
        var verdict = Audit(change, "");

        Assert.That((verdict.Verdict, SuggestedLines.Of(verdict.Results).Count), Is.EqualTo((Verdict.Unknown, 0)));
    }

    [TestCase("clear-store", Verdict.Invalid)]
    [TestCase("clear-scratch", Verdict.Invalid)]
    [TestCase("decrypted-scratch", Verdict.Invalid)]
    [TestCase("decrypted-snapshot", Verdict.Invalid)]
    [TestCase("bare-scratch", Verdict.Unknown)]
    [TestCase("copied-scratch", Verdict.Valid)]
    public void Rows_outside_the_store_must_be_sealed_without_any_line(string change, Verdict verdict) =>
        Assert.That(Audit(change, "").Verdict, Is.EqualTo(verdict));

    [Test]
    public void A_listed_store_with_encrypted_rows_is_valid() =>
        Assert.That(Audit("sealed-store", Store).Verdict, Is.EqualTo(Verdict.Valid));

    [TestCase("tag item", Idle, "row-not-logged")]
    [TestCase("tag field", Moves, "row-not-logged")]
    [TestCase("large-metadata", Small, "wrong-claim")]
    [TestCase("tags", """{ "row": "!tags|", "is": "metadata", "max-bytes": 64 }""", "wrong-claim")]
    [TestCase("cache", """{ "row": "!cache|", "is": "replicated" }""", "replica-differs")]
    [TestCase("cache", """{ "row": "!cache|", "is": "metadata", "max-bytes": 999 }""", "wrong-claim")]
    [TestCase("cache", """{ "row": "!cache|", "like": "!lst|meta|d|" }""", "wrong-claim")]
    [TestCase("clear-store", Store, "clear-after-cutover")]
    public void A_wrong_claim_is_reported_with_its_line(string changes, string line, string kind) => Assert.That(
        FindViolations(changes, line).Where(one => one.Kind == kind).Select(one => one.Message),
        Has.Some.Contain($"formats.json:2 {line}"));

    [TestCase("clear-cache", Local, "clear-after-cutover")]
    [TestCase("clear-cache", """{ "row": "!cache|", "is": "metadata", "max-bytes": 99 }""", "clear-after-cutover")]
    [TestCase("clear-tag", Idle, "clear-above-cutover")]
    [TestCase("value-in-metadata", """{ "row": "_migack", "is": "metadata", "max-bytes": 999 }""", "canary-leak")]
    [TestCase("tag item-on-n1", Moves, "replica-differs")]
    [TestCase("item", Moves, "row-not-logged")]
    public void A_format_declaration_does_not_hide_a_violation(string changes, string line, string kind) =>
        Assert.That(FindViolations(changes, line).Select(one => one.Kind), Has.Member(kind));

    private static IEnumerable<Finding> FindViolations(string changes, string line) =>
        Audit(changes, line).Results.SelectMany(result => result.Violations);

    private static RunVerdict Audit(string changes, string line)
    {
        var cluster = new ForgedCluster();
        cluster.FillLog();
        foreach (var name in changes.Split(' '))
            Array.ForEach(cluster.Nodes, node => Changes[name](cluster, node));
        return InventoryFile.Parse($"[\n{line}]", "formats.json")
            .Apply(() => RunVerdict.Judge(cluster.Run(), DiskAudit.Checkers, CancellationToken.None));
    }

    private static Change Entry(params byte[] plain) => (cluster, node) => node.Entry(390).Data = Sealer.Proposal(
        390, Sealer.RaftEnvelope(cluster.Keys[4], 4, Sealer.Nonce(cluster.Nodes[0].ShortId, 1, 900), plain));

    private static Change Row(Func<ForgedCluster, ForgedNode, ForgedRow> create) =>
        (cluster, node) => node.Snapshots[Last].Add(create(cluster, node));

    private static ForgedRow Seal(ForgedCluster cluster, ForgedNode node, string key) =>
        Sealer.Sealed(cluster.Keys[3], 3, node.NextNonce(), key, Time, Encoding.UTF8.GetBytes(key));

    private static ForgedRow Decrypted(ForgedNode node) => new(node.Row("k0325").Key, [.. new byte[9], .. "text"u8]);

    private static void AddStore(ForgedNode node, ForgedRow row, string folder = "blobs.db") =>
        node.Extra[$"data/{node.Name}/{folder}/000002.log"] =
            new ForgedPebbleLog(2).Batch(10, (row.Key, row.Value)).ToArray();
}
