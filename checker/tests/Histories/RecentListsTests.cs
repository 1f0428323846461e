using System.Text;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class RecentListsTests
{
    [Test]
    public void Most_lists_that_were_kept_are_found_whatever_follows_them()
    {
        var recent = new RecentLists();
        foreach (var number in Enumerable.Range(10, 50))
        {
            Assert.That(recent.TryFind(Encoding.ASCII.GetBytes($"[100,{number}],1"), out var key, out _, out _), Is.False);
            recent.Keep(key, OperationValue.Of(100, number));
        }

        var found = Enumerable.Range(10, 50).Count(number =>
            recent.TryFind(Encoding.ASCII.GetBytes($"[100,{number}]]"), out _, out var list, out var length) && list == OperationValue.Of(100, number) && length == 8);
        Assert.That(found, Is.GreaterThan(40));
    }

    [TestCase(32, true)]
    [TestCase(33, false)]
    public void Only_short_lists_are_kept(int length, bool isKept)
    {
        var recent = new RecentLists();
        var text = Encoding.ASCII.GetBytes("[1,2".PadRight(length - 1) + "]");
        recent.TryFind(text, out var key, out _, out _);
        recent.Keep(key, OperationValue.Of(1, 2));

        Assert.That(recent.TryFind(text, out _, out _, out _), Is.EqualTo(isKept));
    }
}
