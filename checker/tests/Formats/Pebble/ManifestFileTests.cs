using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

internal sealed class ManifestFileTests
{
    private const string Table = "67 00 07 09 0161 017a 01 02 ";

    [Test]
    public void Edits_add_tables_and_take_them_away()
    {
        var manifest = Read(Hex("01 0163  02 05  03 09  04 09  09 00  05 00 016b" + Table + "06 0109 01  67 00 08 09 00 00 01 02 01  06 00 07"))!;

        Assert.That((Listed(manifest.Tables), manifest.FirstLog), Is.EqualTo(("8", 5UL)));
    }

    [Test]
    public void An_edit_that_is_cut_is_not_understood([Values("01 0163", "02 05", "03 09", "05 00 016b", "06 00 07", Table + "06 0109 01")] string edit)
    {
        Assert.That(Beginnings(Hex(edit)).Skip(1).Select(Read), Is.All.Null);
    }

    [TestCase("80")]
    [TestCase("08")]
    [TestCase(Table + "41 00 01")]
    [TestCase(Table + "06 01")]
    [TestCase("67 00 07 09 00 7f 02 01")]
    [TestCase("67 00 07 09 7f 02 01")]
    public void An_unknown_tag_or_a_wrong_length_is_not_understood(string edit)
    {
        Assert.That(Read(Hex(edit)), Is.Null);
    }

    [TestCase(0, false)]
    [TestCase(30, true)]
    public void Trailing_bytes_after_the_manifest_edits_are_damage(int more, bool isDamaged)
    {
        var file = FileOf([.. ForgedBlocks.Chunk(1, [2, 5]), .. Filled(more)]);

        Assert.That((ManifestFile.IsDamaged(file), ManifestFile.Read(file) is null), Is.EqualTo((isDamaged, isDamaged)));
    }

    private static ManifestFile? Read(byte[] edit) => ManifestFile.Read(FileOf(ForgedBlocks.Chunk(1, edit)));
}
