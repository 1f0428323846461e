using System.Buffers.Text;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class TraceSearchTests
{
    private const string Interrupted = "an interrupted copy of a value of key k,", Digest = "the SHA-256 of a value";

    private static readonly byte[] Value = Canary(1);

    private static readonly Dictionary<string, Func<byte[], byte[]>> Forms = new(StringComparer.Ordinal)
    {
        ["raw"] = digest => digest,
        ["12 raw bytes"] = digest => digest[..12],
        ["hex"] = digest => Ascii(Convert.ToHexStringLower(digest)),
        ["16 capital hex digits"] = digest => Ascii(Convert.ToHexString(digest)[..16]),
        ["base64"] = digest => Ascii(Convert.ToBase64String(digest)),
        ["short base64url in a path"] = digest => Ascii($"blobs/sha256-{Base64Url.EncodeToString(digest)[..11]}"),
        ["hex in base64"] = digest => Ascii(Convert.ToBase64String(Ascii(Convert.ToHexStringLower(digest)))),
        ["a list of numbers"] = digest => Ascii($"[{string.Join(',', digest)}]"),
        ["compressed"] = digest => Gzip(Ascii($"{{\"digest\":\"{Convert.ToHexStringLower(digest)}\"}}")),
    };

    private static IEnumerable<string> FormNames => Forms.Keys;

    [Test]
    public void A_value_with_a_marker_after_each_group_is_found(
        [Values(1, 2, 3, 4, 7, 8, 12, 15)] int size, [Values("\u00FF", "\t", "|", "\0\u0001\u0002")] string marker) =>
        Assert.That(Tell(InGroups(Value, size, marker)), Does.StartWith(Interrupted));

    [Test]
    public void A_marker_may_be_a_letter_of_the_values(
        [Values(4, 5, 8, 15)] int size, [Values("-", "C", "x8")] string marker)
    {
        for (var seed = 0; seed < 5; seed++)
            Assert.That(Tell(InGroups(Canary(seed), size, marker), Canary(seed)), Does.StartWith(Interrupted));
    }

    [Test]
    public void A_binary_value_in_groups_is_found([Values(4, 8)] int size)
    {
        var value = Scans.Noise(100, seed: 5);

        Assert.That(Tell(InGroups(value, size, "\u00FF"), value), Does.StartWith(Interrupted));
    }

    [TestCase("\u001B{0}")]
    [TestCase("Z{0}")]
    [TestCase("\u0001\u0002")]
    [TestCase("_x{1:X4}_")]
    public void A_value_with_escaped_bytes_is_found(string escape)
    {
        int[] places = [3, 9, 10, 21, 26, 39];
        var escaped = Value.SelectMany((one, at) => places.Contains(at)
            ? Encoding.Latin1.GetBytes(string.Format(null, escape, (char)one, one))
            : [one]);

        Assert.That(Tell([.. escaped]), Does.StartWith(Interrupted));
    }

    [Test]
    public void An_interrupted_value_is_reported_at_its_start([Values(2, 8)] int size) =>
        Assert.That(Scans.Of([.. Scans.Noise(300), 0, .. InGroups(Value, size, "\t")], Scans.Written(Value))
            .Single().Offset, Is.EqualTo(301));

    [Test]
    public void An_interrupted_value_is_found_in_compressed_data() =>
        Assert.That(Tell(Gzip(InGroups(Value, 8, "\u00FF"))), Does.StartWith(Interrupted).And.Contain("gzip"));

    [Test]
    public void An_allowed_value_is_no_interrupted_copy_of_a_similar_one()
    {
        byte[] early = [.. Value[..14], .. "112"u8, .. Value[14..]], late = [.. Value[..14], .. "12"u8, .. Value[14..]];

        Assert.That(Scans.Of(early, Scans.Written(early, "early", Phase.Phase0), Scans.Written(late)), Is.Empty);
    }

    [Test]
    public void A_digest_is_found([ValueSource(nameof(FormNames))] string form) =>
        Assert.That(Tell(Forms[form](SHA256.HashData(Value))), Does.StartWith(Digest));

    [Test]
    public void The_digest_of_a_stored_string_is_found() =>
        Assert.That(Tell(SHA256.HashData([0xFF, 1, 0, .. Value])), Does.StartWith("the SHA-256 of the stored form"));

    [Test]
    public void Eight_raw_bytes_of_a_digest_count_only_beside_another([Values(1, 2)] int count, [Range(0, 4)] int shift)
    {
        byte[][] values = [.. Enumerable.Range(0, count).Select(Canary)];
        byte[] content = [.. Scans.Noise(20 + shift), .. values.SelectMany(value => SHA256.HashData(value)[..8])];

        var leaks = Scans.Of(content, [.. values.Select(value => Scans.Written(value))]);

        Assert.That(leaks, Has.Count.EqualTo(count == 1 ? 0 : count));
    }

    [Test]
    public void Traces_are_allowed_where_their_value_is() => Assert.That(
        Scans.Of([.. SHA256.HashData(Value), .. InGroups(Value, 8, "|")], Scans.Written(Value, phase: Phase.Phase0)),
        Is.Empty);

    [Test]
    public void A_keyed_digest_is_no_leak() => Assert.That(Tell(HMACSHA256.HashData("secret"u8, Value)), Is.Null);

    [TestCase(CanaryType.Message, 0)]
    [TestCase(CanaryType.Conditional, 0)]
    [TestCase(CanaryType.ObjectPart, 1)]
    public void Only_a_possible_SQS_message_may_be_named_by_its_digest(string type, int leaks) => Assert.That(
        Scans.Of(SHA256.HashData(Value), Scans.Written(Value) with { Type = type }), Has.Count.EqualTo(leaks));

    [Test]
    public void A_trace_that_a_client_has_put_into_a_key_is_no_leak([Values] bool isDigest)
    {
        var key = isDigest ? Forms["hex"](SHA256.HashData(Value)) : InGroups(Value, 8, ":");

        Assert.That(Scans.Of(key, Scans.Written(Value, Encoding.ASCII.GetString(key))), Is.Empty);
    }

    [Test]
    public void Noise_and_other_values_show_no_trace_of_many_values()
    {
        var others = Enumerable.Range(2000, 2000).Select(Canary).SelectMany(value => InGroups(value, 8, "-"));
        Canary[] written = [.. Enumerable.Range(0, 2000).Select(seed => Scans.Written(Canary(seed)))];

        Assert.That(Scans.Of([.. others, .. Scans.Noise(1 << 18, seed: -9999)], written), Is.Empty);
    }

    [Test]
    public void Of_many_values_a_sample_is_searched_for()
    {
        byte[][] values = [.. Enumerable.Range(0, 9000).Select(Canary)];
        byte[] content = [.. values[^20..].SelectMany(value => InGroups(value, 8, "\u00FF"))];

        var leaks = Scans.Of(content, [.. values.Select(value => Scans.Written(value))]);

        Assert.That(leaks, Has.Count.InRange(15, 19));
    }

    private static string? Tell(byte[] content, byte[]? value = null) => Scans
        .Of([.. Scans.Noise(99), 0, .. content, 0, .. Scans.Noise(40)], Scans.Written(value ?? Value))
        .SingleOrDefault().Message;

    private static byte[] Canary(int seed) => Ascii($"CNRY{Base64Url.EncodeToString(Scans.Noise(32, seed + 100))}");

    private static byte[] Ascii(string text) => Encoding.ASCII.GetBytes(text);

    private static byte[] InGroups(byte[] value, int size, string marker) =>
        [.. value.Chunk(size).SelectMany(group => group.Concat(Encoding.Latin1.GetBytes(marker)))];

    private static byte[] Gzip(byte[] content)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.SmallestSize))
            gzip.Write([.. content, .. new byte[200]]);
        return packed.ToArray();
    }
}
