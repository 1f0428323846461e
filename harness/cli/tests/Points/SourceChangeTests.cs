using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Points;

[TestFixture]
internal sealed class SourceChangeTests
{
    private const string Changed = "@@ -3 +3 @@\n-x\n+\tif err := write(); err != nil {";

    private static readonly string[] Source =
    [
        "const limit = 1",
        "func f() {",
        "\tif err := write(); err != nil {",
        "\t\treturn",
        "\t}",
        "}",
        "func g() T {",
        "\treturn T{Run: func() {",
        "\t\trun()",
        "\t},",
        "\t\tDurable: true}",
        "}",
    ];

    private static readonly PointTable Table = new(string.Concat(
        Row("f\tentry\tend=6", 2, 1), Row("f\twrite\t", 3, 2), Row("f\treturn\tonerror", 4, 3),
        Row("g\tentry\tend=12", 7, 1), Row("g\treturn\tend=11", 8, 2), Row("g.func\tentry\tend=10", 8, 16),
        Row("g.func\trun\t", 9, 3)));

    [TestCase("@@ -6 +5,0 @@\n-\tsync()", ExpectedResult = "f:write")]
    [TestCase("@@ -4 +3,0 @@\n-\t\tundo()", ExpectedResult = "f:return")]
    [TestCase("@@ -3,2 +3 @@\n-\t// why\n \tif err := write(); err != nil {", ExpectedResult = "")]
    [TestCase("@@ -7,2 +6,0 @@\n-func dead() {\n-}", ExpectedResult = "é.go:7")]
    [TestCase("@@ -1 +1 @@\n-const limit = 2\n+const limit = 1", ExpectedResult = "é.go:1")]
    [TestCase("@@ -11 +11 @@\n-\t\tDurable: false}\n+\t\tDurable: true}", ExpectedResult = "g:return")]
    [TestCase("@@ -11 +10,0 @@\n-\t\tSync: true,", ExpectedResult = "g:return")]
    [TestCase("@@ -9 +9 @@\n-\t\twalk()\n+\t\trun()", ExpectedResult = "g.func:run")]
    public string A_change_is_placed_in_its_own_function_or_named(string hunk) => Place(Parse($"+++ b/é.go\n{hunk}"));

    [TestCase("w/é.go")]
    [TestCase("b/db/é.go")]
    [TestCase("/new/é.go\t2026-01-01")]
    [TestCase("\"b/\\303\\251.go\"")]
    public void A_path_may_have_any_prefix(string path) =>
        Assert.That(Place(Parse($"+++ {path}\n{Changed}")), Is.EqualTo("f:write"));

    [TestCase("+++ b/tool/é.go\n@@ -3 +3 @@\n-x\n+y", ExpectedResult = "tool/é.go")]
    [TestCase("--- a/old.go\n+++ /dev/null\n@@ -1 +0,0 @@\n-x", ExpectedResult = "old.go")]
    [TestCase("diff --git a/é.go b/é.go\nBinary files a/é.go and b/é.go differ", ExpectedResult = "é.go")]
    public string A_file_that_cannot_be_placed_is_named(string diff) => Place(Parse(diff));

    [TestCase($"+++ b/é.go\n{Changed}\n+++ b/é.go\n{Changed}")]
    [TestCase("+++ b/é.go\n@@@ -1 -1 +1 @@@\n++x")]
    [TestCase("+++ b/é.go\n@@ -1,3 +1,3 @@\n-x")]
    [TestCase("+++ b/é.go\n@@ -1 +1 @@\n [-x-]{+y+}")]
    [TestCase("diff -r a/é.go b/é.go\n1c1\n< x\n---\n> y")]
    public void Other_kinds_of_diff_are_refused(string diff) => Assert.Throws<BadInputException>(() => Parse(diff));

    [TestCase("")]
    [TestCase("db")]
    [TestCase("db/cmd")]
    public async Task An_untracked_file_counts_from_any_folder(string current)
    {
        using var folder = new TestFolder();
        Directory.CreateDirectory(folder.At("db", "cmd"));
        await File.WriteAllLinesAsync(folder.At("db", "é.go"), Source);
        await Checkout.RunAsync("git", "init", folder.Path);
        await Checkout.RunAsync(
            "git", "-C", folder.Path, "-c", "user.name=t", "-c", "user.email=t@t", "commit", "--allow-empty", "-mbase");

        var change = await SourceChange.ReadAsync("HEAD", default, folder.At(current));

        Assert.That(change.FindPoints(Table), Is.EqualTo(Table.Points));
    }

    private static SourceChange Parse(string diff) => new(diff.Split('\n'));

    private static string Place(SourceChange change) => string.Join(' ', change.FindPoints(Table)
        .Select(point => point.Site.Name.Split(':', 2)[1])
        .Concat(change.FindUnplaced(Table))
        .Concat(change.FindOtherFiles(Table)));

    private static string Row(string start, int line, int column) =>
        $"é.go\t{start}\t{line}.{column},{line}.40\t{PointTable.HashLine(Source[line - 1])}\n";
}
