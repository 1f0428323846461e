using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

/// <summary>Texts that people write, in the character encodings that other programs keep them in.</summary>
internal sealed class SpellingTests
{
    private const string German = "Größe 44, Straße des 17. Juni 135, café à Liège";
    private const string Russian = "Иван Петров, улица Ленина, дом 7";
    private const string Chinese = "北京市朝阳区建国路八十八号现代城五号楼";

    [TestCase(German, "utf-8")]
    [TestCase(German, "utf-16")]
    [TestCase(German, "utf-16BE")]
    [TestCase(German, "iso-8859-1")]
    [TestCase(Russian, "utf-16")]
    [TestCase(Russian, "utf-16BE")]
    [TestCase(Chinese, "utf-16")]
    [TestCase(Chinese, "utf-16BE")]
    public void A_text_beyond_ASCII_is_found_in_each_character_encoding(string text, string encoding)
    {
        var bytes = Encoding.GetEncoding(encoding).GetBytes(text);
        var control = "a-value-of-phase-0-g7Qx9Lw2Zk"u8.ToArray();
        var disk = new Disk("n1").With("data/n1/fsm.db/first", control).With("data/n1/tmp-1", [1, 2, 3, .. bytes, 0xFF, 4]);

        var result = new CanaryScanChecker().Check(
            TestRun.Of([disk.Image], [new Canary(Phase.Phase0, "control", control, Acked: true), new Canary(Phase.Phase2, "k", Encoding.UTF8.GetBytes(text), Acked: true)]), CancellationToken.None);

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Invalid));
    }
}
