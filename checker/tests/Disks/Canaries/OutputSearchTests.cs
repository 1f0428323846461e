using System.IO.Compression;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class OutputSearchTests
{
    private static readonly byte[] Dump = [.. Enumerable.Repeat(Scans.Late, 20).SelectMany(value => value)];
    private static readonly byte[] Manifest =
        Encoding.ASCII.GetBytes($"backup of 32 keys complete\nsha256 {Convert.ToHexString(Scans.Noise(32))}\n");

    private static readonly Dictionary<string, byte[]> Contents = new(StringComparer.Ordinal)
    {
        ["value"] = Dump,
        ["deflate"] = [.. "BACKUP01"u8, .. Pack(Dump, to => new DeflateStream(to, CompressionLevel.Optimal))],
        ["noise"] = Scans.Noise(100),
        ["base64"] = Encoding.ASCII.GetBytes(Convert.ToBase64String(Scans.Noise(1000))),
        ["manifest"] = Manifest,
        ["gzip-manifest"] = Gzip(Manifest),
        ["gzip-noise"] = Gzip(Scans.Noise(100)),
        ["noise-after-gzip"] = [.. Gzip(Manifest), .. Scans.Noise(100)],
        ["kek"] = Encoding.ASCII.GetBytes($"bad key {Convert.ToHexString(Scans.Noise(32, seed: 2))}0A"),
        ["token"] = [.. "token=5f0c1e9ab37d48c2a6e41b07d93f8c25"u8],
    };

    [TestCase("deflate", true, ExpectedResult = "canary-leak")]
    [TestCase("deflate", false, ExpectedResult = "canary-leak")]
    [TestCase("noise", true, ExpectedResult = "")]
    [TestCase("noise", false, ExpectedResult = "opaque-export")]
    [TestCase("base64", false, ExpectedResult = "opaque-export")]
    [TestCase("gzip-noise", false, ExpectedResult = "opaque-export")]
    [TestCase("noise-after-gzip", false, ExpectedResult = "opaque-export")]
    [TestCase("manifest", false, ExpectedResult = "")]
    [TestCase("gzip-manifest", false, ExpectedResult = "")]
    public string An_export_passes_only_if_it_is_readable_or_declared_sealed(string content, bool isSealed) =>
        FindKinds(Scans.Run([Scans.NewDisk()]) with
        {
            Exports = [new Disk("backup", CaptureLabel.Exports).With("dump", Contents[content]).Image],
            SealedExports = [isSealed ? "backup" : "other"],
        });

    [TestCase(CaptureLabel.Printed, "value", ExpectedResult = "canary-leak")]
    [TestCase(CaptureLabel.Printed, "noise", ExpectedResult = "opaque-export")]
    [TestCase(CaptureLabel.Starts, "value", ExpectedResult = "canary-leak")]
    [TestCase(CaptureLabel.Starts, "kek", ExpectedResult = "key-leak")]
    [TestCase(CaptureLabel.Starts, "token", ExpectedResult = "key-leak")]
    [TestCase(CaptureLabel.Replies, "kek", ExpectedResult = "key-leak")]
    [TestCase(CaptureLabel.Replies, "value", ExpectedResult = "")]
    public string Output_may_hold_no_secret_and_only_a_reply_a_value(string label, string content) =>
        FindKinds(Scans.Run([Scans.NewDisk()]) with
        {
            Outputs = [new Disk("n1", label).With("node.log", Contents[content]).Image],
            Kek = Scans.Noise(32, seed: 2),
            ServiceToken = Contents["token"].AsMemory("token=".Length),
        });

    private static string FindKinds(RunRecord run) =>
        string.Join(' ', Scans.Check(run).Findings.Select(finding => finding.Kind).Distinct(StringComparer.Ordinal));

    private static byte[] Gzip(byte[] plain) => Pack(plain, to => new GZipStream(to, CompressionLevel.Optimal));

    private static byte[] Pack(byte[] plain, Func<Stream, Stream> open)
    {
        using var packed = new MemoryStream();
        using (var stream = open(packed))
            stream.Write(plain);
        return packed.ToArray();
    }
}
