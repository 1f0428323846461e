using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class QuarantineCommandTests : IDisposable
{
    private readonly string _run = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_run, recursive: true);

    /// <summary>A run of the real elastickv with three groups, which loses writes.</summary>
    [TestCase("'min-groups': 2, 'workloads': ['sqs', 'registers']", 2)]
    [TestCase("'min-groups': 4", 1)]
    [TestCase("'min-groups': 2, 'faults': ['wipe-sidecar']", 1)]
    [Category("Slow")]
    public async Task A_quarantine_applies_only_to_its_kind_of_plan(string plans, int code)
    {
        var archive = Path.Combine(Checkout.Root, "harness/cli/tests/Fixtures/upstream-groups-lost-write.tar.xz");
        await Checkout.RunAsync("tar", "-xf", archive, "-C", _run, "--strip-components=1");

        var judged = await JudgeAsync(
            $"{plans}, 'checkers': ['linearizable', 'durable', 'envelopes', 'bank', 'persistent-errors']");

        Assert.That(judged.Code, Is.EqualTo(code), judged.Output + judged.Error);
    }

    [TestCase("'min-groups': 2, 'checkers': ['canary-scan']", "canary-scan cannot")]
    [TestCase("'min-groups': 2, 'checkers': ['bank', 'nonces']", "nonces cannot")]
    [TestCase("'min-groups': 2, 'checkers': ['bnak']", "bnak")]
    [TestCase("'min-groups': 2, 'checkers': [null]", "mine.json")]
    [TestCase("'min-groups': 2", "checkers")]
    [TestCase("'min-groups': 1, 'checkers': ['bank']", "min-groups")]
    [TestCase("'checkers': ['bank']", "every run")]
    [TestCase("'faults': ['kil'], 'checkers': ['bank']", "fault kil")]
    [TestCase("'workloads': ['bnak'], 'checkers': ['bank']", "workload bnak")]
    [TestCase("'scenarios': ['stale-leadr'], 'checkers': ['bank']", "stale-leadr")]
    public async Task A_quarantine_that_covers_nothing_or_too_much_is_bad_input(string fields, string named)
    {
        var judged = await JudgeAsync(fields);

        Assert.That(judged.Code, Is.EqualTo(254));
        Assert.That(judged.Error, Does.Contain(named));
    }

    [Test]
    public void The_shipped_list_quarantines_nothing() =>
        Assert.That(KnownIssueFile.ReadShipped().Select(issue => issue.Quarantine), Is.All.Null);

    private async Task<CommandLineRun> JudgeAsync(string fields)
    {
        var file = Path.Combine(_run, "mine.json");
        var list = $$"""[{ 'id': 'K-1', 'link': 'https://example.org/1', 'quarantine': { {{fields}} } }]""";
        await File.WriteAllTextAsync(file, list.Replace('\'', '"'));
        return await CommandLineRun.OfAsync("judge", _run, "--known-issues", file, "--accept-known");
    }
}
