using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

/// <summary>Which entries of the shipped list are tried before a run.</summary>
internal sealed class TrialOrderTests
{
    private static readonly ReproFiles Files =
        new(KnownIssueChoice.Nothing with { Sources = [KnownIssueFile.Shipped] });

    private static readonly ImmutableArray<KnownIssue> Avoiding = [.. Files.Issues.Where(BugTrials.Avoids)];

    [TestCase("", "U-12 U-27")]
    [TestCase("U-27", "U-12")]
    [TestCase("U-12", "")]
    public void A_bug_is_tried_only_after_one_that_avoids_more_has_not_shown(string shown, string tried) => Assert.That(
        string.Join(' ', Arrange(shown).SingleOrDefault(ids => ids.Intersect(["U-12", "U-27"]).Any()) ?? []),
        Is.EqualTo(tried));

    [Test]
    public void Every_bug_of_a_new_build_is_in_one_group_and_the_slowest_life_is_first()
    {
        var groups = Arrange(shown: "");

        Assert.That(groups.SelectMany(ids => ids), Is.EquivalentTo(Avoiding.Select(issue => issue.Id)));
        Assert.That(groups[0], Is.EqualTo(["U-42"]));
        Assert.That(groups.Single(ids => ids.Contains("U-66")), Is.EquivalentTo(["L-03", "U-66", "U-100"]));
    }

    [TestCase("rollout-quiet", "U-06 U-11 U-42 U-95", "U-05 U-09 U-12 U-18 U-23 U-27 L-03")]
    [TestCase("flags-dropped", "U-05 U-09 U-15 U-27", "U-10 U-13 U-18 U-38 L-03")]
    [TestCase("learner-joins-late", "U-18", "U-15")]
    [TestCase("sharded-rollout", "U-23 L-03", "U-15")]
    public void Only_what_a_plan_could_meet_is_tried(string scenario, string tried, string left)
    {
        var plan = ReproFiles.PlanBuiltIn(scenario, seed: 1, Overrides.None);

        var ids = Avoiding.Where(issue => AvoidanceForecast.Concerns(issue.Avoid!, plan)).Select(issue => issue.Id);

        Assert.That(ids, Is.SupersetOf(tried.Split(' ')));
        Assert.That(ids, Has.None.AnyOf(left.Split(' ')));
    }

    /// <summary>Otherwise an entry that was passed over would excuse what the workaround must prevent.</summary>
    [TestCase("U-12", ExpectedResult = true)]
    [TestCase("U-05", ExpectedResult = false)]
    public bool A_bug_counts_as_avoided_by_an_entry_that_stands_for_it(string other)
    {
        var avoidance = Avoiding.Single(issue => issue.Id == other).Avoid! with { Issue = other };
        var plan = ReproFiles.PlanBuiltIn("rollout-quiet", seed: 1, Overrides.None.Avoiding([avoidance]));
        return Avoiding.Single(issue => issue.Id == "U-27").IsAvoidedBy(plan);
    }

    private static List<List<string>> Arrange(string shown)
    {
        var standings = Avoiding.ToImmutableSortedDictionary(
            issue => issue.Id, issue => issue.Id == shown ? Standing.Shown : Standing.Untried, StringComparer.Ordinal);
        return TrialOrder.Arrange(Avoiding, new(standings), Files).ConvertAll(same => same.ConvertAll(one => one.Id));
    }
}
