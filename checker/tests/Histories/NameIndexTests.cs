using System.Text;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class NameIndexTests
{
    [Test]
    public void Names_keep_their_numbers_as_the_index_grows()
    {
        var index = new NameIndex();
        var names = Enumerable.Range(0, 300).Select(number => Encoding.UTF8.GetBytes($"{new string('k', number % 20)}{number}")).ToList();
        foreach (var (number, name) in names.Index())
        {
            Assert.That(index.Find(name), Is.EqualTo(NameIndex.Missing));
            index.Add(name, number);
        }

        Assert.That(names.Select(name => index.Find(name)), Is.EqualTo(Enumerable.Range(0, 300)));
    }
}
