using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

[TestFixture]
[Category("Slow")]
[Parallelizable(ParallelScope.Children)]
internal sealed class LiveWindowTests
{
    private const string Encrypted = "voters, bootstrap, enable-storage";

    /// <summary>Each defect is a bug that elastickv once had.</summary>
    [TestCase("rewrites-unregistered", $"{Encrypted}, hold request rotate-storage send rewrite", "rewrite, during")]
    [TestCase(
        "lock-per-port",
        "voter-groups, bootstrap, hold append enable-storage send enable-storage group=2",
        "second call, after the hold: FailedPrecondition")]
    [TestCase("registry-not-asked", $"{Encrypted}, hold reply restart-follower send clients", "RawPut at n2, after")]
    [TestCase(
        "startup-rotation-fails-writes",
        $"{Encrypted}, hold append startup-rotation send clients",
        "PutItem at n2, during")]
    [TestCase("registration-passes-barrier", $"{Encrypted}, hold append unregistered enable-raft", "cleartext-entry")]
    public async Task A_window_shows_a_past_bug(string defect, string life, string sign)
    {
        var outcomes = await Task.WhenAll(RunAsync(life, defect), RunAsync(life, defect: null));

        Assert.That($"{outcomes[0]}", Does.Contain(sign));
        Assert.That($"{outcomes[1]}", Does.Not.Contain(sign));
        Assert.That(outcomes[1][LifeOutcome.Violations], Is.Empty);
    }

    [Test]
    public async Task A_step_that_holds_nothing_says_so_until_the_end_of_its_life()
    {
        var outcome = await RunAsync("voters, bootstrap, hold fanout rotate-raft send clients, write", defect: null);

        Assert.That(outcome[LifeOutcome.Missed], Is.EqualTo(["nothing was held"]));
    }

    private static async Task<LifeOutcome> RunAsync(string life, string? defect)
    {
        using var disks = TemporaryFolder.Create("lives");
        await using var runner = LiveLifeTests.CreateRunner(disks.Path, defect);
        return await runner.RunAsync(Life.Parse(life), TrialKind.First, CancellationToken.None);
    }
}
