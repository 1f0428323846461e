using System.Text.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;
using static Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals.JournalSample;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

internal sealed class NextActionTests
{
    private static readonly JournalRecord Change = new JournalRecord.Answered(IsLives: false, Equal with
    {
        Differences =
        [
            new("redis: GET differs", ["GET k"], "GET", "1", "2")
            {
                Direction = Direction.Changed,
                Approval = "0123456789ab changed redis GET: reply; example: redis: GET k",
            },
        ],
    });

    [Test]
    public void Harm_must_be_fixed_even_beside_a_change_that_could_be_approved()
    {
        Assert.That(ReadNext(Pass(EndRun(Verdict.Invalid))), Is.EqualTo(("fix", true)));
        Assert.That(ReadNext(Pass(Change, EndRun(Verdict.Invalid))), Is.EqualTo(("fix", true)));
        Assert.That(ReadNext(Pass(Change, Crash)), Is.EqualTo(("fix", true)));
    }

    [Test]
    public void A_change_alone_can_be_approved() => Assert.That(ReadNext(Pass(Change)), Is.EqualTo(("approve", false)));

    [Test]
    public void A_killed_campaign_is_run_again_unless_a_node_crashed()
    {
        Assert.That(ReadNext(Begin()), Is.EqualTo(("rerun", false)));
        Assert.That(ReadNext(Begin().With(Crash)), Is.EqualTo(("fix", true)));
    }

    private static (string? Step, bool HasHarm) ReadNext(StoredJournal journal)
    {
        using var file = new MemoryStream();
        CampaignVerdictFile.Write(Decide(journal), file);
        var first = JsonElement.Parse(file.ToArray()).EnumerateObject().First();
        var next = first.Value;
        Assert.That(first.Name, Is.EqualTo("next"));
        Assert.That(next.GetProperty("command").GetString(), Is.Not.Empty);
        var hasHarm = next.TryGetProperty("harm", out var harm) && harm.GetString() is not null;
        return (next.GetProperty("step").GetString(), hasHarm);
    }
}
