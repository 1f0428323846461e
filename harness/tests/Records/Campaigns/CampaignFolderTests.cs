using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CampaignFolderTests : IDisposable
{
    private static readonly Dictionary<string, string> Gate = new(StringComparer.Ordinal) { ["campaign"] = "gate", ["node"] = "1" };

    private readonly TestFolder _store = new();

    public void Dispose() => _store.Dispose();

    [Test]
    public void An_unfinished_campaign_resumes_only_for_the_same_request()
    {
        var first = Open(Gate);

        Assert.Multiple(() =>
        {
            Assert.That(Open(new Dictionary<string, string>(Gate, StringComparer.Ordinal) { ["node"] = "2" }).Root, Is.Not.EqualTo(first.Root));
            Assert.That(Open(Gate), Is.EqualTo(first with { IsResumed = true }));
        });
    }

    [Test]
    public void A_finished_campaign_is_not_resumed()
    {
        var first = Open(Gate);
        first.Close();

        Assert.That(Open(Gate), Has.Property("IsResumed").False.And.Property("Root").Not.EqualTo(first.Root));
    }

    [Test]
    public void A_journal_cannot_be_opened_by_two_writers()
    {
        var folder = Open(Gate);
        using var held = new Journal<CampaignEntry>(folder.RunList);

        Assert.Throws<StoreException>(() => new Journal<CampaignEntry>(folder.RunList).Dispose());
    }

    private CampaignFolder Open(Dictionary<string, string> order) => CampaignFolder.Open(_store.Path, order, DateTimeOffset.UnixEpoch);
}
