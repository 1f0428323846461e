using Elastickv.Jepsen.Checker.Formats.Entries;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Entries;

internal sealed class EncryptionEntryTests
{
    private const string Writer = "00000007 0000000000000008 0009";

    [TestCase("03 01" + Writer, ExpectedResult = "Registration Unspecified 7 (7, 8, 9)")]
    [TestCase("04 01 00000005 00000001 aa 00000006 00000002 bbbb 00000002" + Writer + Writer, ExpectedResult = "Bootstrap Unspecified 5 (7, 8, 9) (7, 8, 9)")]
    [TestCase("05 01 01 00000005 02 00000001 aa" + Writer, ExpectedResult = "Rotation Raft 5 (7, 8, 9)")]
    [TestCase("05 01 04 00000005 01 00000000" + Writer, ExpectedResult = "EnableStorageEnvelope Storage 5 (7, 8, 9)")]
    [TestCase("05 01 05 00000005 02 00000000" + Writer, ExpectedResult = "EnableRaftEnvelope Raft 5 (7, 8, 9)")]
    public string An_entry_is_read_only_when_it_has_exactly_its_length(string payload)
    {
        var entry = EncryptionEntry.Parse(Hex(payload))!;

        Assert.That(Beginnings(Hex(payload)).Append(Hex(payload + "00")).Select(other => EncryptionEntry.Parse(other)), Is.All.Null);
        return $"{entry.Kind} {entry.Purpose} {entry.KeyId} {Listed(entry.Registrations.Select(writer => (writer.KeyId, writer.FullNode, writer.Epoch)))}";
    }

    [TestCase("03 02" + Writer)]
    [TestCase("06 01" + Writer)]
    [TestCase("05 01 02 00000005 01 00000000" + Writer)]
    [TestCase("05 01 01 00000005 03 00000000" + Writer)]
    [TestCase("05 01 01 00000005 01 000000ff" + Writer)]
    [TestCase("04 01 00000005 000000ff 00000006 00000000 00000000")]
    [TestCase("04 01 00000005 00000000 00000006 000000ff 00000000")]
    public void An_entry_with_an_unknown_code_or_a_wrong_length_parses_to_null(string payload)
    {
        Assert.That(EncryptionEntry.Parse(Hex(payload)), Is.Null);
    }
}
