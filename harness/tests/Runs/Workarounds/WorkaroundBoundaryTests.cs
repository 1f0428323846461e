using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Harness.Plans.Workarounds;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Workarounds;

internal sealed class WorkaroundBoundaryTests
{
    [Test]
    public void No_code_outside_their_folder_names_a_workaround()
    {
        var names = WorkaroundCatalogue.CreateAll().Select(each => $"\\b{each.GetType().Name}\\b|\"{each.Name}\"");
        var mention = new Regex(string.Join('|', names), RegexOptions.None, TimeSpan.FromMinutes(1));

        var files = ListSources().Where(file => mention.IsMatch(File.ReadAllText(file)))
            .Where(file => !file.Contains("/Plans/Workarounds/", StringComparison.Ordinal));

        Assert.That(files.Select(Path.GetFileName), Is.EqualTo(["Workaround.cs"]), "add a hook instead");
    }

    private static IEnumerable<string> ListSources([CallerFilePath] string thisFile = "") =>
        from project in (string[])["harness", "harness/cli", "nemesis", "workloads"]
        let folder = Path.GetFullPath($"../../../../{project}/src", Path.GetDirectoryName(thisFile)!)
        from file in Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories)
        select file;
}
