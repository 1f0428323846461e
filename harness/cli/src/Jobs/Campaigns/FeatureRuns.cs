using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>What a campaign does about the designed features that a build has, or is declared to have.</summary>
internal static class FeatureRuns
{
    /// <summary>
    /// The scenarios that a pull request gains: each with the features that it needs, and the scenario of the bug that
    /// would end it early.
    /// </summary>
    private static readonly (string Name, Feature[] Needs, string? Unless)[] Scenarios =
    [
        ("rewrap-kek", [Feature.Rewrap], null),
        ("rewrite-and-retire", [Feature.Rewrite], null),
        ("rewrite-and-retire", [Feature.Retire], null),
        ("key-operations-missed", [Feature.Rewrap, Feature.Rewrite, Feature.Retire], "follower-misses-rotation"),
        ("operator-commands", [Feature.WriteBudget], null),
        ("wiped-sidecar", [Feature.ResyncSidecar], "wiped-sidecar"),
    ];

    /// <summary>Lists a pull request's scenarios. A feature that cannot be used gets none, and is reported.</summary>
    public static IEnumerable<string> ListScenarios(CampaignSubject subject, Func<string, bool> showsKnownIssue)
    {
        // Only lives run the commands of a separate admin tool.
        var usable = (subject.Support?.Profile.Features.Usable ?? subject.Features.Declared.Select(one => one.Feature))
            .Where(feature => !feature.IsTool || subject.Features[feature].Words.IsEmpty).ToHashSet();
        return Scenarios
            .Where(one => usable.IsSupersetOf(one.Needs) && (one.Unless is null || !showsKnownIssue(one.Unless)))
            .Select(one => one.Name).Distinct(StringComparer.Ordinal);
    }

    /// <summary>Lists the features that must succeed, and that the campaign is sure not to test.</summary>
    public static IEnumerable<Untested> FindUntested(CampaignOrder order) =>
        from subject in order.Subjects
        where subject.Support is not null && order.AllRuns.Any(run => !run.Plan.Settings.Unencrypted)
        let survey = subject.Support!.Profile.Features
        from feature in survey.Expected
        let why = survey.Lacks.GetValueOrDefault(feature) ?? (IsLeftToLives(order, subject, feature)
            ? "no run of this campaign uses it; add --against, so that lives do"
            : null)
        where why is not null
        select UntestedFeatures.Create(feature, why);

    private static bool IsLeftToLives(CampaignOrder order, CampaignSubject subject, Feature feature) =>
        order is { Against: null, Kind.Name: CampaignCatalogue.PullRequest or CampaignCatalogue.Gate }
        && subject.Features.Declares(feature)
        && !ListScenarios(subject, _ => false).Intersect(order.AllRuns.Select(run => run.Name), StringComparer.Ordinal)
            .Any(name => Array.Exists(Scenarios, one => one.Name == name && one.Needs.Contains(feature)));
}
