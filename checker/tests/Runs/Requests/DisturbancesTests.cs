using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs.Requests;
using Elastickv.Jepsen.Checker.Tests.Causes;

namespace Elastickv.Jepsen.Checker.Tests.Runs.Requests;

/// <summary>
/// n1 leads at first. Peers redial within three quarters of an absence, and an election may take 10 s.
/// </summary>
internal sealed class DisturbancesTests
{
    [TestCase("kill n3 10 14", "kill n3 10-17")]
    [TestCase("kill n3 10 14; read n3 14", "kill n3 10-14")]
    [TestCase("kill n3 10 14; kill n3 16 18", "kill n3 10-17, kill n3 16-24")]
    [TestCase("kill n3 10 14; read n3 14; LeaderElected n2 16", "kill n3 10-14, kill n3 16-17, after a fault 15-16")]
    [TestCase("kill n3 10 14; LeaderElected n2 30", "kill n3 10-17, without a fault 29-30")]
    [TestCase("kill n2 10 14; kill n3 12 16; read n1 17 18", "kill n2 10-17, kill n3 12-19, no majority 12-18")]
    [TestCase("kill n1 10 14", "kill n1 10-17, after kill 10-20")]
    [TestCase("kill n1 10 14; elections-take n1 5", "kill n1 10-17, after kill 10-25")]
    [TestCase("SnapshotDue n3 10; applied n2 11; behind n3 12; applied n3 13", "node down or behind n3 10-13")]
    [TestCase("applied n3 5; SnapshotDue n3 10; SnapshotInstalled n3 12", "node down or behind n3 10-12")]
    [TestCase("SnapshotDue n3 10", "node down or behind n3 10-99")]
    [TestCase("replace n3 10; voter n3 14", "node down or behind n3 10-17")]
    [TestCase("LeaderLost n1 10; read n1 11; write n2 12 13", "without a fault 9-13")]
    [TestCase("partition n3 10 14; read n1 15", "partition 10-15")]
    [TestCase("partition n3 10 14; read n1 15; group n1 1", "partition 10-24, without a fault 0-1")]
    [TestCase("LeaderLost n1 10; LeaderElected n1 12; LeaderLost n1 30", "without a fault 9-12, without a fault 11-12")]
    [TestCase("LeaderLost n1 10; LeaderLost n1 30; end - 300", "without a fault 9-20, without a fault 29-40")]
    [TestCase("LeaderLost n1 10; LeaderLost n1 30; load 1/0/0 0 29", "without a fault 9-20, others took the CPU 29-40")]
    public void A_disturbance_lasts_until_the_cluster_has_recovered_or_should_have(string script, string expected)
    {
        var found = RequestAccount.Of(RunScript.Parse($"LeaderFound n1 0; {script}"), ClientRequest.Of).Disturbances
            .Select(one => $"{$"{one.Detail} {one.Node}".Trim()} {one.Begin / 1e9}-{Math.Min(99, one.End / 1e9)}");

        Assert.That(string.Join(", ", found), Is.EqualTo(expected));
    }

    [Test]
    public void Quiet_time_has_requests_and_no_disturbance()
    {
        var run = RunScript.Parse(
            "LeaderFound n1 0; read n1 2 6; read n1 3; read n1 7 10; kill n3 10 14; read n1 11 18; read n1 17 20");
        var account = RequestAccount.Of(run, ClientRequest.Of);

        var quiet = account.FindQuietTime();

        Assert.That((quiet.Total / 1e9, quiet.Between(RunSketch.At(4), RunSketch.At(18)) / 1e9), Is.EqualTo((11, 7)));
        Assert.That(account.Attempts.Select(quiet.Contains), Is.EqualTo([true, true, true, false, true]));
    }
}
