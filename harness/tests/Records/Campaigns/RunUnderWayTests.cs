using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class RunUnderWayTests : IDisposable
{
    private readonly TestFolder _store = new();
    private readonly CampaignFolder _campaign;
    private readonly RunFolder _run;

    public RunUnderWayTests()
    {
        _campaign = CampaignFolder.Open(_store.Path, new Dictionary<string, string>(StringComparer.Ordinal), DateTimeOffset.UnixEpoch);
        _run = new RunStore(_store.Path).Create("stale-leader", DateTimeOffset.UtcNow);
        new RunUnderWay(_campaign).Begin("stale-leader 1", _run);
    }

    public void Dispose() => _store.Dispose();

    [Test]
    public void A_run_with_a_verdict_when_the_suite_was_killed_is_recorded_once()
    {
        File.WriteAllText(_run.Verdict, "{}");

        var settled = new[] { new RunUnderWay(_campaign).Settle(), new RunUnderWay(_campaign).Settle() };

        Assert.That(settled, Is.EqualTo(new[] { _run, null }));
        Assert.That(Recorded().Select(entry => (entry.Id, entry.Folder, entry.Error)), Is.EqualTo(new[] { ("stale-leader 1", _run.Root, (string?)null) }));
        Assert.That(Recorded().Single().Seconds, Is.Not.Negative);
    }

    [Test]
    public void Runs_that_were_under_way_together_are_all_recorded()
    {
        var other = new RunStore(_store.Path).Create("torn-log", DateTimeOffset.UtcNow);
        var underWay = new RunUnderWay(_campaign);
        underWay.Begin("torn-log 1", other);
        File.WriteAllText(_run.Verdict, "{}");
        File.WriteAllText(other.Verdict, "{}");

        Assert.That(new[] { underWay.Settle(), underWay.Settle(), underWay.Settle() }, Is.EqualTo(new[] { _run, other, null }));
    }

    [Test]
    public void A_run_without_a_verdict_is_not_recorded()
    {
        new RunUnderWay(_campaign).Settle();

        Assert.That(Recorded(), Is.Empty);
    }

    private IReadOnlyList<CampaignEntry> Recorded()
    {
        using var journal = new Journal<CampaignEntry>(_campaign.RunList);
        return journal.Entries;
    }
}
