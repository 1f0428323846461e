using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Operations;

internal sealed class ListBranchTests
{
    [Test]
    public void The_text_is_that_of_the_elements_with_commas_between_them()
    {
        string[] elements = [.. Enumerable.Range(0, 40).Select(i => $"{i * i}")];

        Assert.That(Encoding.ASCII.GetString(Of(elements).Text), Is.EqualTo(string.Join(',', elements)));
    }

    [TestCase(2, 1)]
    [TestCase(4, 2)]
    [TestCase(8, 3)]
    public void CountAt_returns_the_number_of_elements_in_a_text_prefix(int bytes, int count) => Assert.That(Of("12", "3", "456").CountAt(bytes), Is.EqualTo(count));

    [Test]
    public void CountAt_is_negative_for_a_prefix_that_does_not_end_with_an_element([Values(0, 1, 3, 7, 9)] int bytes) => Assert.That(Of("12", "3", "456").CountAt(bytes), Is.Negative);

    private static ListBranch Of(params string[] elements)
    {
        var branch = new ListBranch(next: -1);
        foreach (var element in elements)
            branch.AddText(Encoding.ASCII.GetBytes(element));
        return branch;
    }
}
