using Elastickv.Jepsen.Checker.Formats.Accounts;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Sidecars;

internal sealed class SidecarReaderTests
{
    private static readonly string Key = $$"""{"purpose":"storage","wrapped":"{{new string('A', 80)}}","local_epoch":6}""";
    private static readonly string Json = $$"""
        {"version":2,"raft_applied_index":9,"storage_envelope_active":true,"storage_envelope_cutover_index":4,"raft_envelope_cutover_index":5,
        "active":{"storage":7,"raft":0},"keys":{"7":{{Key}},"8":{{Key}} } }
        """;

    [TestCase(":2,", ":0,", ExpectedResult = "version 0 is not 1 or 2")]
    [TestCase(":2,", ":3,", ExpectedResult = "version 3 is not 1 or 2")]
    [TestCase("local_epoch", "epoch", ExpectedResult = "the field 'local_epoch' is missing")]
    [TestCase("8", "7", ExpectedResult = "key 7 is listed twice")]
    [TestCase("8", "08", ExpectedResult = "key id '08' is not a 32-bit decimal number")]
    [TestCase("8", "4294967296", ExpectedResult = "key id '4294967296' is not a 32-bit decimal number")]
    [TestCase("8", "0", ExpectedResult = "key id 0 is reserved")]
    [TestCase("storage\",", "other\",", ExpectedResult = "key 7 has the purpose 'other'")]
    [TestCase("\"AAAA", "\"", ExpectedResult = "key 7 is wrapped in 57 bytes instead of 60")]
    [TestCase(":7", ":3", ExpectedResult = "the active Storage key 3 is not listed")]
    [TestCase(":0", ":8", ExpectedResult = "the active Raft key 8 has the purpose Storage")]
    public string An_invalid_sidecar_is_rejected_with_the_reason(string right, string wrong)
    {
        Assert.That(SidecarReader.Read(FileOf(Utf8(Json.Replace(right, wrong))), out var error), Is.Null);
        return error;
    }

    [TestCase(1, ExpectedResult = 0UL)]
    [TestCase(2, ExpectedResult = 4UL)]
    public ulong The_first_version_has_no_storage_cutover(int version) =>
        SidecarReader.Read(FileOf(Utf8(Json.Replace(":2,", $":{version},"))), out _)!.StorageCutover;

    [TestCase(0, true, "")]
    [TestCase(1, false, "it is 16777217 bytes long")]
    public void A_file_beyond_the_limit_is_not_read(int beyond, bool isRead, string reason)
    {
        var length = SidecarReader.MaximumLength + beyond;

        Assert.That((SidecarReader.Read(FileOf(Utf8(Json)) with { Length = length }, out var error) is not null, error), Is.EqualTo((isRead, reason)));
        Assert.That(SidecarReader.IsOfLaterVersion(FileOf(Utf8("{\"version\":3}")) with { Length = length }), Is.EqualTo(isRead));
    }

    [Test]
    public void Invalid_JSON_without_a_higher_version_is_not_treated_as_a_later_version([Values("{\"version\":2}", "{}", "[]", "{")] string json)
    {
        Assert.That(SidecarReader.IsOfLaterVersion(FileOf(Utf8(json))), Is.False);
        Assert.That(SidecarReader.Read(FileOf(Utf8(json)), out _), Is.Null);
    }

    [Test]
    public void Every_word_of_a_real_sidecar_is_known([Values("version", "storage", "raft", "created", "binding")] string word)
    {
        Assert.That(SidecarReader.Words, Does.Contain(word));
    }

    [Test]
    public void A_sidecar_of_upstream_has_no_other_fields()
    {
        var file = FileOf(RealNode.Sidecar, "keys.json");

        Assert.That(FileAccounts.Of(ImageOf(file), file).Parsed.Gaps(file.Length), Is.Empty);
    }
}
