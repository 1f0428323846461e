using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class LifeEndingsTests
{
    [TestCase("lone, bootstrap", LifeOutcome.Runs, ExpectedResult = "write, recover, recover")]
    [TestCase("lone, bootstrap, write, restart, write", LifeOutcome.Runs, ExpectedResult = "recover")]
    [TestCase("lone, write, stop, kek missing, start, repair", LifeOutcome.Runs, ExpectedResult = "recover")]
    [TestCase("voters, hold append bootstrap, restart", LifeOutcome.Runs, ExpectedResult = "recover")]
    [TestCase("pair, bootstrap, restart rotating", LifeOutcome.Runs, ExpectedResult = "recover, recover")]
    [TestCase("lone, bootstrap, write, repeat", LifeOutcome.Runs, ExpectedResult = "write, recover, recover")]
    [TestCase("lone, bootstrap, write, delete sidecar", LifeOutcome.Runs, ExpectedResult = null)]
    [TestCase("lone, bootstrap, restart", FakeBuilds.NoRow, ExpectedResult = null)]
    public string? An_undamaged_life_that_has_not_failed_ends_with_two_starts(string steps, string status)
    {
        var trials = Run(steps, status);

        return new LifeEndings(asksAll: true).Find(trials) is { } whole ? $"{whole}"[(steps.Length + 2)..] : null;
    }

    [TestCase("lone, bootstrap, rotate-raft", "lone, bootstrap, enable-raft, rotate-raft", ExpectedResult = false)]
    [TestCase("lone, bootstrap, rotate-raft", "pair, bootstrap, rotate-raft", ExpectedResult = true)]
    [TestCase("cluster, bootstrap, rotate-raft", "cluster, absent bootstrap, rotate-raft", ExpectedResult = true)]
    public bool A_pull_request_asks_each_cluster_and_one_other_life_of_each_kind(string first, string second)
    {
        var endings = new LifeEndings(asksAll: false);

        Assert.That(endings.Find(Run(first, LifeOutcome.Runs)), Is.Not.Null);
        return endings.Find(Run(second, LifeOutcome.Runs)) is not null;
    }

    private static List<LifeTrial> Run(string steps, string status) => Life.Parse(steps).ListPrefixes().ConvertAll(
        life => new LifeTrial(life, null, new LifeOutcome().Add(LifeOutcome.Answer, LifeOutcome.Accepted)
            .Add(LifeOutcome.Status, $"{life}" == steps ? status : LifeOutcome.Runs).Complete(life)));
}
