using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class OperationValueTests
{
    private static readonly string[] Different = ["nil", "0", "1", "2", "\"1\"", "a", ":a", "\":a\"", ":b", "true", "\"true\"", "[]", "[1]", "[1 2]", "[2 1]", "[:a]", "[:b]"];

    [Test]
    public void A_value_equals_its_copy_and_no_other()
    {
        foreach (var text in Different)
        {
            var value = OperationValue.Parse(text);
            Assert.That(Different.Where(other => value == OperationValue.Parse(other)), Is.EqualTo(new[] { text }));
            Assert.That(value.GetHashCode(), Is.EqualTo(OperationValue.Parse(text).GetHashCode()));
        }
    }

    [Test]
    public void Similar_values_mostly_have_distinct_hashes([Values("*", "[1 *]", "[:a *]", ":k*", "k*")] string form)
    {
        var hashes = Enumerable.Range(0, 50).Select(i => OperationValue.Parse(form.Replace("*", $"{i}", StringComparison.Ordinal)).GetHashCode());
        Assert.That(hashes.ToHashSet(), Has.Count.GreaterThan(45));
    }

    [Test]
    public void Parse_accepts_unquoted_strings_and_null() =>
        Assert.That((OperationValue.Parse("abc"), OperationValue.Parse("null")), Is.EqualTo((OperationValue.Of("abc"), OperationValue.Nil)));

    [Test]
    public void Parse_rejects_a_trailing_second_value() => Assert.That(() => OperationValue.Parse("1 2"), Throws.TypeOf<FormatException>().With.Message.EqualTo("something follows it"));

    [Test]
    public void A_list_is_the_same_however_it_was_made()
    {
        Assert.That(OperationValue.OfNumbers([]), Is.EqualTo(OperationValue.Parse("[]")));
        Assert.That(OperationValue.OfNumbers([1, 2]), Is.EqualTo(OperationValue.Of(1, 2)));
        Assert.That(OperationValue.OfNumbers([1, 2]).Items!.Value, Is.EqualTo(new OperationValue[] { 1, 2 }));
    }

    [Test]
    public void Only_a_list_has_items() => Assert.That(() => OperationValue.Of(1)[0], Throws.InvalidOperationException.With.Message.EqualTo("not a list"));
}
