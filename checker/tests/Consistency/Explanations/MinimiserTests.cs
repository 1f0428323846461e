using Elastickv.Jepsen.Checker.Consistency.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Explanations;

internal sealed class MinimiserTests
{
    [Test]
    public void Minimising_keeps_only_the_required_parts([Values(0, 1, 16, 17, 50)] int count)
    {
        var needed = Parts(count).FindAll(part => part % 7 == 3);

        Assert.That(Minimiser.Minimise(Parts(count), rest => needed.TrueForAll(rest.Contains), () => false), Is.EqualTo(needed));
    }

    [Test]
    public void Earlier_parts_are_removed_before_later_ones() => Assert.That(Minimiser.Minimise(Parts(5), rest => rest.Count >= 2, () => false), Is.EqualTo(new[] { 3, 4 }));

    [TestCase(16, new[] { 1 })]
    [TestCase(17, new[] { 9, 5, 3, 2, 1 })]
    public void Large_inputs_are_reduced_in_successively_halved_chunks(int count, int[] expected)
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
    public void Nothing_is_removed_after_the_deadline() => Assert.That(Minimiser.Minimise(Parts(3), _ => true, () => true), Is.EqualTo(Parts(3)));

    private static List<int> Parts(int count) => [.. Enumerable.Range(0, count)];
}
