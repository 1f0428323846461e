using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Scripts;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

[TestFixture]
[Category("Slow")]
[Parallelizable(ParallelScope.Children)]
internal sealed class LiveWindowTests
{
    private const string Encrypted = "voters, bootstrap, enable-storage";

    /// <summary>Plants the defect through the environment, which also knows the past bugs.</summary>
    public static LifeRunner CreateRunner(string folder, string defect) => LifeSession.CreateRunner(
        Subjects.Name(Driver.Process, BuiltPrograms.Node, null, commit: null),
        RandomPlans.Defaults with { NodeEnv = RandomPlans.Defaults.NodeEnv.Add("ELASTICKV_DEFECT", defect) },
        folder);

    /// <summary>Each defect is a bug that elastickv once had. Only one of the two builds shows the sign.</summary>
    /// <remarks>
    /// On a busy machine a request outlasts its window though nothing blocks it. A comparison then repeats the life
    /// when the machine has room, and so does this test.
    /// </remarks>
    [Category("Exclusive")]
    [Retry(3)]
    [TestCase("rewrites-unregistered", $"{Encrypted}, hold request rotate-storage send rewrite", "the rewrite waits")]
    [TestCase(
        "lock-per-port",
        "voter-groups, bootstrap, hold append enable-storage send enable-storage group=2",
        "the second call: FailedPrecondition")]
    [TestCase("registration-passes-barrier", $"{Encrypted}, hold append unregistered enable-raft", "cleartext-entry")]
    public async Task A_window_shows_a_past_bug(string defect, string life, string sign)
    {
        var outcomes = await Task.WhenAll(RunAsync(life, defect), RunAsync(life, defect: ""));

        Assert.That(outcomes.Select(outcome => $"{outcome}"), Has.One.Contains(sign));
        Assert.That(outcomes[1][LifeOutcome.Violations], Is.Empty);
        if (sign == "cleartext-entry")
            Assert.That(outcomes[0].Evidence.Lines, Has.Some.Match(@"^in cleartext on n.: .*\d \(a registration\)"));
    }

    [Test]
    public async Task A_step_that_holds_nothing_says_so_until_the_end_of_its_life()
    {
        var outcome = await RunAsync("voters, bootstrap, hold fanout state send clients, write", defect: "");

        Assert.That(outcome[LifeOutcome.Missed], Is.EqualTo(["nothing was held"]));
    }

    private static async Task<LifeOutcome> RunAsync(string life, string defect)
    {
        using var disks = TemporaryFolder.Create("lives");
        await using var runner = CreateRunner(disks.Path, defect);
        return await runner.RunAsync(Life.Parse(life), TrialKind.First, CancellationToken.None);
    }
}
