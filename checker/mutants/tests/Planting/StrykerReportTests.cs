using Elastickv.Jepsen.Mutants.Planting;

namespace Elastickv.Jepsen.Mutants.Tests.Planting;

public sealed class StrykerReportTests
{
    [Test]
    public void Only_what_Stryker_would_test_is_a_mutant()
    {
        var report = ForgedReport.Of(
            "{ a + b; }\n{ c - d; }",
            ForgedReport.Mutant(0, 1, 1, 11, "{}", "Block removal mutation"),
            ForgedReport.Mutant(1, 1, 3, 8, "a - b"),
            ForgedReport.Mutant(2, 2, 1, 11, "{}", "Block removal mutation"),
            ForgedReport.Mutant(3, 2, 3, 8, "c + d", status: "CompileError", statusReason: ""),
            ForgedReport.Mutant(4, 2, 3, 9, ";", statusReason: "Removed by method filter"));

        Assert.That(
            StrykerReport.Mutants(report).Select(mutant => $"{mutant.Number} {mutant.File}:{mutant.Line} {mutant.Change}"),
            Is.EqualTo(["1 Disks/One.cs:1 a + b → a - b", "2 Disks/One.cs:2 { c - d; } → {}"]));
    }

    [Test]
    public void A_mutant_id_survives_a_moved_line_but_not_an_edit_and_differs_between_duplicates()
    {
        var before = Ids("a + b;\na + b;", ForgedReport.Mutant(0, 1, 1, 6, "a - b"), ForgedReport.Mutant(1, 2, 1, 6, "a - b"));

        Assert.That(before, Is.Unique);
        Assert.That(Ids("\n  a + b;", ForgedReport.Mutant(7, 2, 3, 8, "a - b")), Is.EqualTo(before[..1]));
        Assert.That(Ids("a + b + c;", ForgedReport.Mutant(0, 1, 1, 6, "a - b")).Intersect(before), Is.Empty);
    }

    private static List<string> Ids(string source, params object[] mutants) => StrykerReport.Mutants(ForgedReport.Of(source, mutants)).ConvertAll(mutant => mutant.Id);
}
