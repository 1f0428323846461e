using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes.Collisions;

[TestFixture]
internal sealed class RaceTableTests
{
    [Test]
    public void Each_choice_is_a_row_with_its_own_read()
    {
        const string Table = """
            protocol redis
            let writes = DEL ${key} | INCR ${key} => GET ${key}
            section s swapped
            race ${writes}
            watch GET ${other}
            protocol s3
            section other
            """;

        var subject = RaceTable.Read(Table, "redis").Single();

        Assert.That((subject.IsCrossed, subject.SpansGroups), Is.EqualTo((true, false)));
        Assert.That(
            subject.Rows.Select(row => $"{row.Request},{row.Read},{row.IsPassive}"),
            Is.EqualTo(["DEL ${key},,False", "INCR ${key},GET ${key},False", "GET ${other},,True"]));
    }

    [TestCase("race GET ${key}", 2)]
    [TestCase("section s sideways", 2)]
    [TestCase("section s\nrace GET ${kye}", 3)]
    public void A_wrong_line_is_refused_by_its_number(string rows, int line) => Assert.That(
        Assert.Throws<MalformedInputException>(() => RaceTable.Read($"protocol redis\n{rows}", "redis"))?.Line,
        Is.EqualTo(line));
}
