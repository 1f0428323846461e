using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using static Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals.JournalSample;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

internal sealed class OpenSightingsTests
{
    private static readonly JournalRecord.Sighting Exit = Crash with { Kind = SightingKind.Exit, Key = "wrong key" };

    [Test]
    public void Each_key_is_listed_once_and_the_worst_first()
    {
        var harm = Crash with { Kind = SightingKind.Harm, Key = "nonce-reused" };

        Assert.That(Find(Exit, Crash, Crash, harm), Is.EqualTo([harm.Key, Crash.Key, Exit.Key]));
    }

    [Test]
    public void Only_its_own_key_accounts_for_a_sighting()
    {
        Assert.That(Find(Exit, Crash, Judge(Exit)), Is.EqualTo([Crash.Key]));
        Assert.That(Find(Exit, Crash, new JournalRecord.Listed(Crash.Key, "U-1")), Is.EqualTo([Exit.Key]));
        Assert.That(Find(Exit, Crash, Crash with { IsBase = true }), Is.EqualTo([Exit.Key]));
    }

    [Test]
    public void A_refusal_that_was_demanded_of_the_base_excuses_no_unprovoked_one() => Assert.That(
        Find(Exit with { IsBase = true }, Judge(Exit), Exit with { IsUnprovoked = true }), Is.EqualTo([Exit.Key]));

    private static JournalRecord.TrialEnded Judge(JournalRecord.Sighting seen) => new(1, IsDone: true, [seen.Key]);

    private static IEnumerable<string> Find(params JournalRecord[] records) =>
        OpenSightings.Find([Reread(Pass(records))]).All.Select(one => one.Key);
}
