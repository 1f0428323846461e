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

    /// <summary>
    /// Lists one by one those that concern encryption or have a line in the project's inventory. The others hold up no
    /// campaign, and share one item.
    /// </summary>
    /// <param name="encryptionFlags">The flags whose name or help concerns encryption.</param>
    public static List<Untested> Find(
        IEnumerable<string> flags, IEnumerable<string> encryptionFlags, IEnumerable<string> calls, FeatureSurvey survey)
    {
        var found = (
            from one in flags.Select(name => (Topic: Topic.Flag, Name: name))
                .Concat(calls.Select(name => (Topic: Topic.Call, Name: name)))
            where Inventory.Shipped.Find(one.Topic, one.Name) is null && !survey.Methods.Contains(one.Name)
            select one).ToLookup(one => Inventory.Current.Find(one.Topic, one.Name) is not null
                || survey.Hints.ContainsKey(one.Name)
                || (one.Topic == Topic.Flag ? encryptionFlags.Contains(one.Name) : EncryptionWords.AreIn(one.Name)));
        var untested = found[true].Select(one => Describe(one.Topic, one.Name, survey)).ToList();
        if (found[false].Select(one => one.Name).ToList() is [_, ..] others)
        {
            var why = $"{others.Count} that do not concern encryption: {string.Join(", ", others)}";
            untested.Add(new(UntestedReason.LeftOut, "new flags and calls", why));
        }

        return untested;
    }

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

    private static Untested Describe(Topic topic, string name, FeatureSurvey survey)
    {
        var line = Inventory.Current.Find(topic, name);
        var claim = new InventoryLine(topic, [name]) { TestedBy = "NAME" };
        var why = line is null
            ? survey.Hints.GetValueOrDefault(name) ?? $"new; if a setting or scenario tests it, add {claim}"
            : $"no valid run showed it in effect, against {line.Citation}";
        return new(UntestedReason.NotReached, $"{InventoryLine.FieldOf(topic)}:{name}", why)
        {
            TestedBy = line?.TestedBy,
        };
    }
}
