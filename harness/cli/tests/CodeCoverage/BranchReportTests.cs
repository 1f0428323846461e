using Elastickv.Jepsen.Cli.Jobs.CodeCoverage;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tests.CodeCoverage;

[TestFixture]
internal sealed class BranchReportTests
{
    [Test]
    public void A_Go_block_belongs_to_the_function_before_it()
    {
        var lines = GoCounters.Parse(
            "m/a.go:3:\tSeal\t\t100.0%\nm/a.go:10:\t*Key.Open\t0.0%\ntotal\t\t(statements)\t50.0%\n",
            "mode: count\nm/a.go:3.20,4.9 1 10\nm/a.go:11.2,12.3 1 0\n");

        Assert.That(
            lines, Is.EqualTo((CoveredLine[])[new("m/a.go", "Seal", 3, 1, 1), new("m/a.go", "*Key.Open", 11, 1, 0)]));
    }

    [Test]
    public void Cobertura_reports_add_up_to_the_best_count_of_each_line() =>
        Assert.That(Read(Cobertura(3), Cobertura(1)), Is.EqualTo([new CoveredLine("Log.cs", "SyncAsync", 7, 4, 3)]));

    [TestCase("")]
    [TestCase("<coverage/>")]
    public void A_file_without_branches_is_refused(string text) => Assert.Throws<BadInputException>(() => Read(text));

    [Test]
    public void A_report_with_executed_branches_on_a_line_that_never_ran_is_refused()
    {
        const string Report = """
            <coverage><class><method><line hits="0" condition-coverage="100% (2/2)"/></method></class></coverage>
            """;

        Assert.That(() => Read(Report), Throws.TypeOf<BadInputException>().With.Message.Contains("never ran"));
    }

    [Test]
    public void Neither_planted_defects_nor_the_name_of_the_checkout_count()
    {
        var report = new BranchReport(
        [
            new("/encryption/Raft/Log.cs", "Append", 7, 4, 3),
            new("/encryption/Guards/Lag.cs", "Require", 9, 2, 2),
            new("/encryption/Defects/Consensus/Vote.cs", "Plant", 1, 8, 0),
            new("/encryption/Redis/Get.cs", "Run", 1, 2, 0),
        ]);

        Assert.That(report.Totals.Last(), Does.Contain("83.3 % (5 of 6"));
        Assert.That(
            string.Join('\n', report.Format()),
            Does.Contain("Append: 1 of 4, line 7").And.Not.Contain("Require").And.Not.Contain("Plant"));
    }

    private static string Cobertura(int executed) => $"""
        <coverage><class name="Log.&lt;SyncAsync&gt;d__4" filename="Log.cs"><method name="MoveNext">
        <line number="6" hits="1"/><line number="7" condition-coverage="0% ({executed}/4)"/>
        </method></class></coverage>
        """;

    private static List<CoveredLine> Read(params string[] reports)
    {
        var folder = Directory.CreateTempSubdirectory("jepsen-cli-");
        try
        {
            foreach (var report in reports)
                File.WriteAllText(Path.Combine(folder.FullName, Path.GetRandomFileName()), report);
            return CoberturaFile.Read(Directory.GetFiles(folder.FullName));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
