using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Promises;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Upstream;

internal sealed class InventoryFileTests
{
    [TestCase("{'row':'!a|b|'", "not valid JSON")]
    [TestCase("7", "must be an object")]
    [TestCase("{'rows':'!a|'}", "unknown field")]
    [TestCase("{'row':'!a|','entry':'0e'}", "exactly one")]
    [TestCase("{'row':'!a|','is':'fence'}", "beside \"row\"")]
    [TestCase("{'row':'_ab','is':'metadata'}", "with \"max-bytes\"")]
    [TestCase("{'row':'!redis|str|','is':'local'}", "already")]
    [TestCase("{'row':'!redis|str|k','is':'local'}", "is a part of")]
    [TestCase("{'row':'key','is':'local'}", "client's key")]
    [TestCase("{'row':'!a|','like':'!b|'}", "knows no row")]
    [TestCase("{'entry':'00','writes':[]}", "already")]
    [TestCase("{'entry':'zz','writes':[]}", "write a tag")]
    [TestCase("{'entry':'0e','like':'05'}", "changes keys")]
    [TestCase("{'entry':'0e','writes':['']}", "printable")]
    [TestCase("{'entry':['0e','0e'],'writes':[]}", "in line 2 too")]
    [TestCase("{'version':'sidecar 3','like':'string 1'}", "no version")]
    [TestCase("{'file':'*','max-bytes':1}", "names no file")]
    [TestCase("{'file':'a','max-bytes':65537}", "not metadata")]
    [TestCase("{'flag':'--a','tested-by':'b'}", "dashes")]
    public void A_bad_line_gets_its_number_and_a_remedy(string line, string remedy) => Assert.That(
        () => InventoryFile.Parse($"[\n{line.Replace('\'', '"')}]", "f.json"),
        Throws.TypeOf<MalformedInputException>().With.Message.StartsWith("f.json:2: ").And.Message.Contains(remedy));

    [TestCase("[]", "[\n  NEW,\n]")]
    [TestCase("[OLD // é, b\n] // ]", "[OLD, // é, b\n  NEW,\n] // ]")]
    [TestCase("[OLD /* a */ ,\r\n]", "[OLD /* a */ ,\r\n  NEW,\r\n]")]
    public void Appending_keeps_the_rest_of_the_file(string before, string after)
    {
        var line = new InventoryLine(Topic.Store, ["b"]);

        Assert.That(InventoryFile.Append(Fill(before), [line]), Is.EqualTo(Fill(after)));

        string Fill(string text) => text.Replace("NEW", $"{line}", StringComparison.Ordinal)
            .Replace("OLD", """{"store":["a"]}""", StringComparison.Ordinal);
    }

    [TestCase("!lst|deltas|\0\0\0\u0001k123456789012", 16, "!lst|deltas|", "!lst|meta|d|")]
    [TestCase("!hs|meta|delta|\0\0\0\u0001k123456789012", 8, "!hs|meta|delta|", "!hs|meta|d|")]
    [TestCase("!redis|fence-set|k", 0, "!redis|fence-set|", "!redis|txn-wide-set|")]
    [TestCase("!redis|stats|k", 5, "!redis|stats|", null)]
    [TestCase("!cache|k", 8, "!cache|", null)]
    public void A_renamed_prefix_is_recognized_by_its_rows(string key, int bytes, string prefix, string? like)
    {
        var sample = new RowSample(RowSample.FindPrefix(key), hasVersions: true);
        sample.AddValue(key, new byte[bytes]);

        var line = sample.Describe([]).Line!;

        Assert.That((line.Names[0], line.Like), Is.EqualTo((prefix, like)));
        var read = InventoryFile.Parse($"[{line}]", "f").Apply(() => RowKey.Parse(key));
        Assert.That((read.Layout?.ReadAs, read.Owner), Is.EqualTo((like ?? prefix, "k")));
    }

    [Test]
    public void A_reworded_refusal_counts_only_for_its_own_guard()
    {
        const string Refusal = "2026/01/01 open /n1/keys.json: the epoch counter is used up (key_id=7)";
        var line = Probes.RaftEpochExhausted.Reword(Refusal)!;
        var inventory = InventoryFile.Parse($"[{line}]", "f");

        Assert.That(line.Names, Is.EqualTo(["the epoch counter is used up"]));
        Assert.That(Probes.RaftEpochExhausted.IsOwnReason(Refusal), Is.False);
        Assert.That(inventory.Apply(() => Probes.RaftEpochExhausted.IsOwnReason(Refusal)), Is.True);
        Assert.That(inventory.Apply(() => Probes.UnknownHeader.IsOwnReason(Refusal)), Is.False);
    }
}
