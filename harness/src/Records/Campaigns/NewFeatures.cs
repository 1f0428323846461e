using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>
/// Finds a build's flags and admin calls that the suite does not know, so that campaigns can report them as untested.
/// </summary>
internal static class NewFeatures
{
    private const string FlagPrefix = "flag:";

    public static IEnumerable<Untested> Find(
        IEnumerable<string> flags, IEnumerable<string> calls, FeatureSurvey survey) =>
        Find(Topic.Flag, flags, survey).Concat(Find(Topic.Call, calls, survey));

    /// <summary>
    /// Checks whether a valid run exercised the scenario or setting that the project's inventory names for a feature. A
    /// flag must also have been passed to the nodes.
    /// </summary>
    public static bool IsTested(Untested feature, CampaignOutcome outcome)
    {
        if (feature.TestedBy is not { } name || outcome.Verdict != Verdict.Valid || outcome.Outcome.IsPrevented)
            return false;
        var settings = outcome.Run.Plan.Settings;
        var isInEffect = outcome.Run.Name == name
            || outcome.Judgement!.Results.Any(result =>
                result.Checker == "settings" && result.Looked.ContainsKey(name));
        return isInEffect && (!feature.Name.StartsWith(FlagPrefix, StringComparison.Ordinal)
            || settings.NodeArgs.Concat(settings.NodeSettings.SelectMany(row => row.Args))
                .Any(argument => FlagPrefix + SettingRow.FlagOf(argument) == feature.Name));
    }

    private static IEnumerable<Untested> Find(Topic topic, IEnumerable<string> names, FeatureSurvey survey) =>
        from name in names
        where Inventory.Shipped.Find(topic, name) is null && !survey.Methods.Contains(name)
        let line = Inventory.Current.Find(topic, name)
        let claim = new InventoryLine(topic, [name]) { TestedBy = "NAME" }
        let why = line is null
            ? survey.Hints.GetValueOrDefault(name)
                ?? $"new; if a setting or scenario tests it, add {claim}"
            : $"no valid run showed it in effect, against {line.Citation}"
        select new Untested(UntestedReason.NotReached, $"{InventoryLine.FieldOf(topic)}:{name}", why)
        {
            TestedBy = line?.TestedBy,
        };
}
