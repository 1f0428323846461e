using Elastickv.Jepsen.Checker.Formats.Entries;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Entries;

internal sealed class TransactionMetaTests
{
    private const string Fields = "02 0000000000000001 6b 0000000000000007", Eight = "0102030405060708";

    [TestCase("02", "", ExpectedResult = "7 False")]
    [TestCase("03", Eight, ExpectedResult = "7 False")]
    [TestCase("04", Eight + Eight, ExpectedResult = "7 True")]
    [TestCase("02", Eight, ExpectedResult = null)]
    [TestCase("03", Eight + Eight, ExpectedResult = null)]
    [TestCase("04", Eight, ExpectedResult = null)]
    [TestCase("04", Eight + Eight + "00", ExpectedResult = null)]
    [TestCase("05", Eight + Eight, ExpectedResult = null)]
    public string? Each_version_ends_with_a_tail_of_its_own_length(string version, string tail)
    {
        var value = Hex(version + Fields + tail);

        return TransactionMeta.Parse(value) is { } meta ? $"{meta.Commit} {meta.HasReceipt}" : null;
    }
}
