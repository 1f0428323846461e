using Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Origins;

internal sealed class OriginsTests
{
    [TestCase("add 1; add 2", "read [2 1]", true)]
    [TestCase("add 1; remove 2", "read [1 2]", false)]
    [TestCase("enqueue 1", "drain [1 2]", false)]
    [TestCase("add 1", "remove [1 2]", true)]
    public void A_read_is_explained_only_if_all_its_elements_were_added(string calls, string seen, bool isExplained) =>
        Assert.That(Explains(new ElementOrigins(), calls, seen), Is.EqualTo(isExplained));

    [TestCase("read [[1 nil]]", true, true)]
    [TestCase("read [[1 nil]]", false, false)]
    [TestCase("read [[1 5] [2 0]]", false, true)]
    [TestCase("read [[2 5]]", true, false)]
    public void A_value_must_come_from_its_own_register_unless_nil_means_unknown(string seen, bool nilIsUnknown, bool isExplained) =>
        Assert.That(Explains(new MultiRegisterOrigins(0, nilIsUnknown), "write [[1 5]]", seen), Is.EqualTo(isExplained));

    [TestCase("put a; append bc", "get abc", true)]
    [TestCase("put a; append bc", "get ab", false)]
    [TestCase("put a; append nil", "get b", false)]
    [TestCase("put a", "get nil", true)]
    public void A_string_that_was_read_must_end_with_a_nonempty_written_piece(string calls, string seen, bool isExplained) =>
        Assert.That(Explains(new TextOrigins(), calls, seen), Is.EqualTo(isExplained));

    [Test]
    public void A_prefix_sum_excludes_the_value_at_its_position()
    {
        var sum = new SumBefore();
        sum.Add(3, 10);
        sum.Add(1, 5);

        Assert.That(Enumerable.Range(0, 5).Select(sum.At), Is.EqualTo(new long[] { 0, 0, 5, 5, 15 }));
    }

    private static bool Explains(IOrigins origins, string calls, string seen)
    {
        foreach (var call in Sketch.Table(calls))
            origins.Add(call);
        return origins.CanExplain(Sketch.One(seen));
    }
}
