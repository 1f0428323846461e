using Elastickv.Jepsen.Checker.Consistency.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Explanations;

public sealed class MinimiserTests
{
    [Test]
    public void Only_what_is_needed_stays([Values(0, 1, 16, 17, 50)] int count)
    {
        var needed = Parts(count).FindAll(part => part % 7 == 3);

        Assert.That(Minimiser.Minimise(Parts(count), rest => needed.TrueForAll(rest.Contains), () => false), Is.EqualTo(needed));
    }

    [Test]
    public void The_first_are_left_out_rather_than_the_last() => Assert.That(Minimiser.Minimise(Parts(5), rest => rest.Count >= 2, () => false), Is.EqualTo(new[] { 3, 4 }));

    [TestCase(16, new[] { 1 })]
    [TestCase(17, new[] { 9, 5, 3, 2, 1 })]
    public void Of_many_parts_ever_smaller_halves_are_tried(int count, int[] expected)
    {
        var tried = new List<List<int>>();
        Minimiser.Minimise(Parts(count), Refuse, () => false);

        Assert.That(tried.Where(rest => !rest.Contains(0)).Select(rest => count - rest.Count), Is.EqualTo(expected));

        bool Refuse(List<int> rest)
        {
            tried.Add(rest);
            return false;
        }
    }

    [Test]
    public void Nothing_is_left_out_once_it_is_over() => Assert.That(Minimiser.Minimise(Parts(3), _ => true, () => true), Is.EqualTo(Parts(3)));

    private static List<int> Parts(int count) => [.. Enumerable.Range(0, count)];
}
