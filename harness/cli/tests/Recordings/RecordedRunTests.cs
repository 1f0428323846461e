using Elastickv.Jepsen.Cli.Tests.Repository;

namespace Elastickv.Jepsen.Cli.Tests.Recordings;

/// <summary>
/// Runs of the real elastickv (d9a031d), each beside a snapshot of its verdict, signatures and reasons. The shipped
/// list describes a later commit, so a bug that it has fixed is new. <c>make snapshots</c> writes the snapshots again.
/// </summary>
[Parallelizable(ParallelScope.Children)]
internal sealed class RecordedRunTests
{
    internal static readonly string Folder = Path.Combine(Checkout.Root, "harness/cli/tests/Recordings/runs");

    private static readonly string[] QuickSample =
        ["u-70-red", "bootstrap-applied-again", "halted-writers", "unregistered-leader"];

    private static IEnumerable<TestCaseData> Runs =>
        from path in Directory.GetFiles(Folder, "*.tar.xz")
        let name = Path.GetFileName(path).Split('.')[0]
        select QuickSample.Contains(name) ? new TestCaseData(name) : new TestCaseData(name).SetCategory("Recorded");

    [TestCaseSource(nameof(Runs))]
    public async Task A_real_run_keeps_its_verdict(string name)
    {
        var judged = await CommandLineRun.OfAsync(
            "judge", $"{Folder}/{name}.tar.xz", "--known-issues", "elastickv", "--accept-known", "--verbose");

        if (Environment.GetEnvironmentVariable("ELASTICKV_JEPSEN_SNAPSHOTS") == "write")
            await File.WriteAllTextAsync($"{Folder}/{name}.txt", judged.Output);
        Assert.That(judged.Output, Is.EqualTo(await File.ReadAllTextAsync($"{Folder}/{name}.txt")), judged.Error);
    }

    /// <summary>Each lost a write or served a stale read, by a bug that is fixed.</summary>
    [TestCase("u-08-red", "write-lost")]
    [TestCase("skipped-then-twice", "write-twice")]
    [TestCase("slow-reconnect", "stale-read")]
    [Category("Recorded")]
    public async Task A_history_that_is_not_consistent_fails_with_the_shipped_list(string name, string mechanism)
    {
        var judged = await CommandLineRun.OfAsync(
            "judge", $"{Folder}/{name}.tar.xz", "--known-issues", "elastickv", "--accept-known");

        Assert.That(judged.Code, Is.EqualTo(1));
        Assert.That(judged.Output, Does.Contain($"new: {mechanism}"));
    }

    [Test]
    public async Task A_folder_gets_the_verdict_of_its_worst_run()
    {
        var folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;
        try
        {
            File.Copy($"{Folder}/busy-follower.tar.xz", $"{folder}/valid.tar.xz");
            await Checkout.RunAsync("tar", "-xf", $"{Folder}/u-70-red.tar.xz", "-C", folder);
            await File.WriteAllTextAsync($"{folder}/broken.tar.gz", "no archive");

            var judged = await CommandLineRun.OfAsync("judge", folder, "--known-issues", "elastickv", "--accept-known");

            Assert.That(judged.Code, Is.EqualTo(1));
            Assert.That(
                judged.Output, Does.Contain("u-70-red: invalid").And.EndsWith("1 valid, 1 unknown, 1 invalid\n"));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
