using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class PruneCommandTests : IDisposable
{
    private readonly string _store = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_store, recursive: true);

    [TestCase("--dry-run", "needs a limit")]
    [TestCase("--older-than=14", "is not an age")]
    [TestCase("--older-than=1M", "is not an age")]
    [TestCase("--max-size=5", "is not a size")]
    [TestCase("--keep=-1", "is negative")]
    public async Task A_missing_or_unreadable_limit_is_bad_input(string option, string reason) =>
        (await CommandLineRun.OfAsync("prune", "--store", _store, option)).IsBadInput(reason);

    [TestCase("--older-than=2w", true)]
    [TestCase("--older-than=9d", false)]
    [TestCase("--max-size=0.1M", true)]
    [TestCase("--max-size=1k", false)]
    public async Task Units_of_age_and_size_are_applied(string option, bool stays)
    {
        var run = new RunStore(_store).Create("rollout", DateTimeOffset.UtcNow.AddDays(-10));
        await File.WriteAllBytesAsync(run.Plan, new byte[2_000]);
        await File.WriteAllTextAsync(run.Verdict, "{}");

        var pruned = await CommandLineRun.OfAsync("prune", "--store", _store, "--include-invalid", option);

        Assert.That((pruned.Code, Directory.Exists(run.Root)), Is.EqualTo((0, stays)), pruned.Output + pruned.Error);
    }
}
