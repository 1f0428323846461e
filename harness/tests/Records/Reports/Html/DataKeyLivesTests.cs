using Elastickv.Jepsen.Harness.Records.Reports.Html;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

internal class DataKeyLivesTests
{
    [Test]
    public void A_key_is_active_from_the_cutover_until_it_is_rotated() => Assert.That(DataKeyLives.Of(PageTimeline.Events, PageSample.Verdict), Is.EqualTo(new[]
    {
        new DataKeyLife("storage", "1", 2, 4, 5, 12),
        new DataKeyLife("storage", "3", 5, 5, null, 0),
        new DataKeyLife("raft", "2", 2, null, null, 0),
    }));
}
