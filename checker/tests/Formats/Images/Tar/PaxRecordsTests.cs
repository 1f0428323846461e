using Elastickv.Jepsen.Checker.Formats.Images.Tar;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Images.Tar;

internal sealed class PaxRecordsTests
{
    [Test]
    public void The_last_record_of_a_name_counts()
    {
        var records = new PaxRecords();
        records.Add("6 a=1\n8 b=x=y\n6 a=2\n20 SCHILY.xattr.n=v\n"u8);
        Assert.That($"{records.FindNumber("a")},{records.Find("b")},{records.FindNumber("c")}", Is.EqualTo("2,x=y,"));
        Assert.That(Listed(records.Attributes.Select(attribute => (attribute.Name, TextOf(attribute.Value)))), Is.EqualTo("(n, v)"));
        Assert.That(
            () => records.FindNumber("b"),
            Throws.TypeOf<InvalidDataException>().With.Message.Contains("invalid number"));
    }

    [Test]
    public void A_malformed_record_is_refused([Values("a=1\n", " a=1\n", "x a=1\n", "0 a=1\n", "2 a=1\n", "7 a=1\n", "6 a=12", "5 =1\n", "5 ab\n")] string header)
    {
        Assert.That(() => new PaxRecords().Add(Utf8(header)), Throws.TypeOf<InvalidDataException>().With.Message.Contains("malformed"));
    }
}
