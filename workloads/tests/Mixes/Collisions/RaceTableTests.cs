using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Workloads.DynamoModel;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.RedisModel;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.S3Model;
using Elastickv.Jepsen.Workloads.SqsModel;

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

        var subject = RaceTable.Read(RedisCollisions.Table, [new("mine", Table)])[^1];

        Assert.That((subject.IsCrossed, subject.SpansGroups), Is.EqualTo((true, false)));
        Assert.That(
            subject.Rows.Select(row => $"{row.Request},{row.Read},{row.IsPassive}"),
            Is.EqualTo(["DEL ${key},,False", "INCR ${key},GET ${key},False", "GET ${other},,True"]));
    }

    [Test]
    public void Twins_and_races_each_take_their_sections_and_variables_of_one_file()
    {
        const string Table = """
            protocol redis
            let mine = ${ns}a
            let pop = LPOP ${key}
            section list
            race ${pop} => ${list}
            section list
            any GET ${mine}
            """;
        var twins = new TableReader();

        twins.Add("mine", Table);
        var list = RaceTable.Read(RedisCollisions.Table, [new("mine", Table)]).Single(one => one.Name == "list");

        Assert.That(twins.Added.Select(row => row.Line), Is.EqualTo([7]));
        Assert.That((list.Rows[0].Origin, list.Rows[^1].Origin?.Line), Is.EqualTo(((RowOrigin?)null, (int?)5)));
        Assert.That(list.Rows[^1].Read, Is.EqualTo("LRANGE ${key} 0 -1"));
    }

    [Test]
    public void The_shipped_rows_pass_the_checks_of_added_ones()
    {
        CollisionTable[] tables =
            [RedisCollisions.Table, DynamoCollisions.Table, SqsCollisions.Table, S3Collisions.Table];
        var checks =
            from table in tables
            from subject in RaceTable.Read(table, [])
            from request in subject.Setup.Concat(subject.Rows.Select(row => row.Request))
            select (Action)(() => table.Check(subject, request));

        Assert.That(() => checks.ToList().ForEach(check => check()), Throws.Nothing);
    }

    [TestCase("redis", "section t sideways\nrace GET ${key}", 3, "heading")]
    [TestCase("redis", "section a.b\nrace GET ${key}", 3, "heading")]
    [TestCase("redis", "section list swapped\nrace GET ${key}", 3, "other options")]
    [TestCase("redis", "protocol redis\nrace GET ${key}", 4, "no section")]
    [TestCase("redis", "race GET ${kye}", 3, "${kye}")]
    [TestCase("redis", "let k = ${ns}\nrace GET ${k}", 4, "${ns}")]
    [TestCase("redis", "let value = 1\nrace SET ${key} ${value}", 4, "already defined")]
    [TestCase("redis", "let name = ${key}\nrace GET ${name}\nsection t\nany GET ${name}", 6, "${key}")]
    [TestCase("redis", "race GET ${key}\nany GET ${key}", 4, "any cannot")]
    [TestCase("redis", "watch GET ${key}", 3, "nothing to watch")]
    [TestCase("redis", "race", 3, "''")]
    [TestCase("redis", "race EVAL GET ${key}; PFADD ${key} a", 3, "PFADD")]
    [TestCase("redis", "race INCR ${key} => FLUSHALL", 3, "FLUSHALL")]
    [TestCase("redis", "race SET ${key}", 3, "number of arguments")]
    [TestCase("redis", "race SET ${key} \\xff", 3, "UTF-8")]
    [TestCase("redis", "race SET ${key} ${receipt}", 3, "ReceiveMessage")]
    [TestCase("redis", "race RENAME ${key} x", 3, "share")]
    [TestCase("redis", "race INCR ${key}; INCR ${key}", 3, "EXEC")]
    [TestCase("redis", "race INCR ${key}\nlast EXISTS ${key}", 4, "stale")]
    [TestCase("admin", "race RaftAdmin.Status {}", 3, "no model")]
    [TestCase("dynamodb", "race PutItem", 3, "JSON")]
    [TestCase("dynamodb", "race UpdateTable {${shared}}", 3, "cannot check UpdateTable")]
    [TestCase("dynamodb", "race DeleteTable {${shared}}", 3, "share")]
    [TestCase("dynamodb", "race PutItem {${own},\"Item\":{${one}}}", 3, "table is unknown")]
    [TestCase("dynamodb", "race PutItem {${shared},\"Item\":{${one},\"${a}\":{\"N\":\"1\"}}}", 3, "member")]
    [TestCase("sqs", "race ${send}", 3, "queue is unknown")]
    [TestCase("sqs", "first ${create}\nrace TagQueue {${q}}", 4, "cannot check TagQueue")]
    [TestCase("s3", "race DeleteObject {\"Key\":\"\\ud800\"}", 3, "Unicode")]
    [TestCase("s3", "race DeleteObject {\"Key\":\"x\"}", 3, "share")]
    [TestCase("s3", "race PutObject {${object},\"Body\":\"x\"}", 3, "Size")]
    [TestCase("s3", "first CreateBucket {${own}}\nrace ${get}", 4, "Bucket")]
    public void A_wrong_line_is_refused_by_its_number(string protocol, string rows, int line, string reason)
    {
        var text = $"protocol {protocol}\nsection s\n{rows}";

        var failure = Assert.Throws<MalformedInputException>(() =>
        {
            new TableReader().Add("mine", text);
            UserRaces.Check([new("mine", text)]);
        });

        Assert.That(failure?.Message, Does.StartWith($"mine:{line}: ").And.Contain(reason));
    }
}
