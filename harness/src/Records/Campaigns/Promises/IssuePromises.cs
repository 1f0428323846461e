using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>
/// Derives and validates a known issue's <c>breaks</c> field, which lists the guarantees that it violates.
/// </summary>
internal static class IssuePromises
{
    /// <summary>Returns the ids of the guarantees that an issue names or that its signature implies.</summary>
    public static ImmutableArray<string> List(KnownIssue issue) =>
        [.. PromiseCatalogue.All.Where(promise => promise.IsBrokenBy(issue)).Select(promise => promise.Id)];

    /// <summary>Sets <c>breaks</c> in a draft known issue to the guarantees that its occurrences violated.</summary>
    public static JsonObject AddToDraft(JsonObject entry, IReadOnlyList<CauseOccurrence> occurrences)
    {
        var broken =
            from promise in PromiseCatalogue.All
            where occurrences.Any(one => promise.IsBrokenBy(one.Cause) && Follows(one, promise.After))
            select JsonValue.Create(promise.Id);
        entry["breaks"] = new JsonArray([.. broken]);
        return entry;
    }

    /// <exception cref="MalformedInputException">An entry names an unknown promise.</exception>
    public static void CheckNames(IEnumerable<KnownIssue> issues, string source)
    {
        foreach (var issue in issues)
        {
            if (issue.Breaks.RemoveAll(PromiseCatalogue.Ids.Contains) is not [var unknown, ..])
                continue;
            var remedy = NameHint.Suggest($"{unknown}", PromiseCatalogue.Ids)
                ?? $"valid names are {string.Join(", ", PromiseCatalogue.Ids)}";
            throw new MalformedInputException(source, 0, $"{issue.Id} names the unknown promise {unknown}: {remedy}");
        }
    }

    /// <summary>
    /// Updates the summary, severity and broken guarantees of a campaign's known issues from newer lists. No issue is
    /// removed, since the runs were checked against them.
    /// </summary>
    public static Campaign Apply(Campaign campaign, IEnumerable<KnownIssue> newer)
    {
        var subjects = campaign.Tested.Subjects;
        var expected = newer.Where(issue => subjects.IsEmpty
            || subjects.Any(subject => issue.IsExpectedOf(subject) && !subject.DroppedKnownIssues.Contains(issue.Id)));
        var issues = campaign.KnownIssues.Concat(expected)
            .GroupBy(issue => issue.Id, StringComparer.Ordinal)
            .Select(same => same.First() with
            {
                Summary = same.Last().Summary,
                Breaks = List(same.Last()),
                Harms = same.Last().AllHarms,
            });
        return campaign with { KnownIssues = [.. issues] };
    }

    private static bool Follows(CauseOccurrence one, string? faultOrStep) => faultOrStep is null
        || one.Timeline.Any(entry => entry.Name == faultOrStep
            && entry.Time <= (one.Cause.Time ?? long.MaxValue)
            && (entry.Kind == RunEventKind.FaultBegin || RolloutAction.All.Contains(faultOrStep)));
}
