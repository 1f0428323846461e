using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class NumberTextTests
{
    private const string Hex = "hexadecimal numbers";
    private const string List = "41 42 43 44 45 46 47 48 49 4a 4b 4c 4d 4e 4f 50";
    private const string Dump = $"000000  {List}  |AB 12|\n000010  {List}  |AB 12|";

    [Test]
    public void A_list_is_read_from_its_first_number_to_its_last([Values("", "=", "12=", "one\nlist=")] string before, [Values("", "\n", "=12")] string behind) => Assert.That(
        Views.Of(NumberText.Decode, $"{before}{List}\n{List} 51{behind}", Hex), Is.EqualTo(new[] { (before.Length, Views.Sixteen + Views.Sixteen + "Q") }));

    [Test]
    public void Each_list_is_read_by_itself() =>
        Assert.That(Views.Of(NumberText.Decode, $"{List}|{List}", Hex), Is.EqualTo(new[] { (0, Views.Sixteen), (48, Views.Sixteen) }));

    [Test]
    public void The_offset_and_text_columns_of_a_dump_are_skipped([Values("", "\n", "dump\n", "at 12:\n\n")] string before, [Values("", "\n", "\n12 more")] string behind) =>
        Assert.That(Views.Of(NumberText.Decode, before + Dump + behind, Hex), Is.EqualTo(new[] { (before.Length + 8, Views.Sixteen + Views.Sixteen) }));

    [Test]
    public void A_list_ends_where_a_dump_begins_and_another_may_follow() => Assert.That(
        Views.Of(NumberText.Decode, $"{List}\n51\n{Dump}\n{List}", Hex).Select(view => view.Text),
        Is.EqualTo(new[] { Views.Sixteen + "Q", Views.Sixteen + Views.Sixteen, Views.Sixteen }));
}
