using Elastickv.Jepsen.Checker.Formats.Rows;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Rows;

internal sealed class RegistryRowTests
{
    [Test]
    public void A_registry_row_parses_only_with_the_exact_key_and_value_layout()
    {
        var (key, value) = (Hex("00000001 7c 0002"), Hex("0000000000000003 0004 0005"));

        Assert.That(Parse(key, value), Is.EqualTo(new RegistryRow(1, 2, 3, 4, 5) { Offset = 6, Key = @"!encryption|writers|\x00\x00\x00\x01|\x00\x02" }));
        Assert.That(Beginnings(key).Concat([[.. key, 0], key[4..], Changed(key, 4, 0)]).Select(other => Parse(other, value)), Is.All.Null);
        Assert.That(Beginnings(value).Append([.. value, 0]).Select(other => Parse(key, other)), Is.All.Null);
    }

    private static RegistryRow? Parse(byte[] key, byte[] value) => RegistryRow.Parse(new StoredRow((byte[])[.. "!encryption|writers|"u8, .. key], value, 6));
}
