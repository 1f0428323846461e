using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class BuildKeyTests
{
    private const string Clean = "build\tCGO_ENABLED=0\nbuild\tvcs.revision=aa\nbuild\tvcs.modified=false\n";

    [TestCase(Clean, Clean, "built elsewhere", ExpectedResult = true)]
    [TestCase(Clean, Clean, "built in a worktree", null, ExpectedResult = false)]
    [TestCase($"mod\tkv\tv0.0.0\n{Clean}", $"mod\tkv\tv1.0.1\n{Clean}", "", ExpectedResult = true)]
    [TestCase(Clean, Clean, "JEPSEN_POINTS", ExpectedResult = false)]
    [TestCase(Clean, $"build\t-race=true\n{Clean}", "", ExpectedResult = false)]
    [TestCase("build\tvcs.modified=true\n", null, "edited", ExpectedResult = false)]
    [TestCase($"=>\t../raft\t(devel)\t\n{Clean}", null, "edited", ExpectedResult = false)]
    [TestCase($"=>\t./../raft\t(devel)\t\n{Clean}", null, "edited", ExpectedResult = false)]
    [TestCase($"=>\t/tmp/raft\t(devel)\t\n{Clean}", null, "edited", ExpectedResult = false)]
    [TestCase($"=>\t./raft\t(devel)\t\n{Clean}", null, "built elsewhere", ExpectedResult = true)]
    [TestCase($"=>\t/elastickv-jepsen-modules/w@v1\t(devel)\t\n{Clean}", null, "elsewhere", ExpectedResult = true)]
    public async Task<bool> Two_binaries_share_results_only_with_the_same_commit_and_settings(
        string settings, string? otherSettings, string otherCode, string? commit = "aa")
    {
        using var folder = new TestFolder();
        return await FindAsync(settings, "") == await FindAsync(otherSettings ?? settings, otherCode);

        async Task<string> FindAsync(string info, string code)
        {
            var binary = $"{code}{"\u00ff Go buildinf:",-32}\u0006go1.26{(char)info.Length}{info}";
            await File.WriteAllTextAsync(folder.At("node"), binary, Encoding.Latin1);
            var build = new RunSubject(RunSubject.ProcessDriver, folder.At("node")) { IsNamed = true };
            var against = new BaseBuild(build, TimeSpan.Zero) { NamedCommit = commit };
            return await BuildKey.FindAsync(against, engine: null, CancellationToken.None);
        }
    }
}
