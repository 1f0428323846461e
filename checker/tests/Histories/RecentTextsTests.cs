using System.Text;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class RecentTextsTests
{
    [Test]
    public void Most_recently_repeated_strings_share_one_instance([Values("*", "*v", "value-*", "a longer value *")] string form)
    {
        var recent = new RecentTexts();
        var texts = Enumerable.Range(10, 50).Select(number => form.Replace("*", $"{number}", StringComparison.Ordinal)).ToList();
        var copies = texts.ConvertAll(text => recent.Get(Encoding.ASCII.GetBytes(text)));

        Assert.That(copies, Is.EqualTo(texts));
        Assert.That(copies.Count(copy => ReferenceEquals(copy, recent.Get(Encoding.ASCII.GetBytes(copy)))), Is.GreaterThan(40));
    }
}
