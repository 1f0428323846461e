using Elastickv.Jepsen.Checker.Formats.Sidecars;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Sidecars;

internal sealed class SidecarPlaceTests
{
    [TestCase("a", ExpectedResult = 1L)]
    [TestCase("b", ExpectedResult = 13L)]
    [TestCase("a b", ExpectedResult = 6L)]
    [TestCase("b c", ExpectedResult = 26L)]
    [TestCase("b z", ExpectedResult = 13L)]
    [TestCase("a c", ExpectedResult = 1L)]
    [TestCase("z", ExpectedResult = 0L)]
    public long A_JSON_path_resolves_to_the_offset_of_its_deepest_existing_property(string path) => SidecarPlace.Of(FileOf(Utf8("""{"a":{"b":1},"b":{"a":"c","c":2}}""")), path.Split(' '));

    [TestCase("{\"a\":1}", ExpectedResult = 0L)]
    [TestCase("{\"a\":?}", ExpectedResult = 5L)]
    public long The_damage_offset_is_where_valid_JSON_ends(string json) => SidecarPlace.OfDamage(FileOf(Utf8(json)));

    [TestCase(0, ExpectedResult = "1 5")]
    [TestCase(1, ExpectedResult = "0 0")]
    public string An_oversized_file_yields_no_offsets(int beyond)
    {
        var file = FileOf(Utf8("{\"a\":?}")) with { Length = SidecarReader.MaximumLength + beyond };
        return $"{SidecarPlace.Of(file, "a")} {SidecarPlace.OfDamage(file)}";
    }

    [Test]
    public void An_unreadable_file_yields_offset_zero()
    {
        Assert.That((SidecarPlace.Of(Unreadable("f"), "a"), SidecarPlace.OfDamage(Unreadable("f")), SidecarPlace.Of(FileOf(Utf8("?")), "a")), Is.EqualTo((0L, 0L, 0L)));
    }

    [Test]
    public void A_property_after_an_object_is_not_resolved_as_its_child() => Assert.That(SidecarPlace.Of(FileOf(Utf8("""{"a":{},"b":1}""")), "a", "b"), Is.EqualTo(1));
}
