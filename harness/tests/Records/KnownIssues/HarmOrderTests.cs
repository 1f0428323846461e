using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Tests.Records.KnownIssues;

internal sealed class HarmOrderTests
{
    [Test]
    public void Bugs_are_sorted_by_harm_and_grouped_by_root_cause()
    {
        KnownIssue[] issues =
        [
            new("stop", "") { Signature = ["node-down: panic"] },
            new("sibling", "") { Harms = [Harm.Minor], Root = "names" },
            new("rare", "") { Harms = [Harm.LosesData], Needs = IssueNeeds.Setting },
            new("common", "") { Harms = [Harm.LosesData], Needs = IssueNeeds.Requests, Root = "names" },
        ];

        Assert.That(HarmOrder.Sort(issues).Select(one => one.Id), Is.EqualTo(["common", "sibling", "rare", "stop"]));
    }

    [Test]
    public void New_causes_come_first_and_known_ones_have_the_harm_of_their_entry()
    {
        Cause[] causes =
        [
            Create("node-died", "U-01 link"), Create("redis-incompatible", "U-20 link"),
            Create("registry-missing", known: null), Create("cleartext", known: null),
        ];

        Assert.That(HarmOrder.Sort(causes, []), Is.EqualTo(Enumerable.Reverse(causes)));

        static Cause Create(string name, string? known) => new(name, "", new Finding(name, ""), 1) { Known = known };
    }
}
