using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Campaigns;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class BuildKeyTests
{
    private const string Clean = "build\tCGO_ENABLED=0\nbuild\tvcs.revision=aa\nbuild\tvcs.modified=false\n";

    [TestCase(Clean, Clean, "built elsewhere", ExpectedResult = true)]
    [TestCase(Clean, Clean, "JEPSEN_POINTS", ExpectedResult = false)]
    [TestCase(Clean, $"build\t-race=true\n{Clean}", "", ExpectedResult = false)]
    [TestCase("build\tvcs.modified=true\n", null, "edited", ExpectedResult = false)]
    [TestCase($"=>\t../raft\t(devel)\t\n{Clean}", null, "edited", ExpectedResult = false)]
    public async Task<bool> Two_binaries_share_results_only_with_the_same_commit_and_settings(
        string settings, string? otherSettings, string otherCode)
    {
        using var folder = new TestFolder();
        return await FindAsync(settings, "") == await FindAsync(otherSettings ?? settings, otherCode);

        async Task<string> FindAsync(string info, string code)
        {
            var binary = $"{code}{"\u00ff Go buildinf:",-32}\u0006go1.26{(char)info.Length}{info}";
            await File.WriteAllTextAsync(folder.At("node"), binary, Encoding.Latin1);
            var build = new RunSubject(RunSubject.ProcessDriver, folder.At("node")) { IsNamed = true };
            return await BuildKey.FindAsync(build, engine: null, CancellationToken.None);
        }
    }
}
