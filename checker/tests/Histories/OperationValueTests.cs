using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

public sealed class OperationValueTests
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
    public void Hashes_tell_most_values_of_a_kind_apart([Values("*", "[1 *]", "[:a *]", ":k*", "k*")] string form)
    {
        var hashes = Enumerable.Range(0, 50).Select(i => OperationValue.Parse(form.Replace("*", $"{i}", StringComparison.Ordinal)).GetHashCode());
        Assert.That(hashes.ToHashSet(), Has.Count.GreaterThan(45));
    }

    [Test]
    public void People_may_leave_quotes_out_and_say_null() =>
        Assert.That((OperationValue.Parse("abc"), OperationValue.Parse("null")), Is.EqualTo((OperationValue.Of("abc"), OperationValue.Nil)));

    [Test]
    public void Two_values_are_not_one() => Assert.That(() => OperationValue.Parse("1 2"), Throws.TypeOf<FormatException>().With.Message.EqualTo("something follows it"));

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
