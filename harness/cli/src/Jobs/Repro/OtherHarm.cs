using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Keeps the grave harm that a reproduction has met while it was only asked about its own bug.</summary>
internal static class OtherHarm
{
    /// <summary>After damage, harm may be the same bug in another form, so only an undamaged life counts.</summary>
    public static void Record(ReproResult result, RolloutRequest build)
    {
        if (!result.IsOtherFailure)
            return;
        if (result.Life is { Violation: { } violation, Life: { IsDamaged: false } life } failed
            && LifeViolations.HarmOf(violation) is var harm && ExitTable.Classify(harm) == Severity.Grave
            && LifeBugs.Find(build.KnownIssues.Issues, life, violation) is null)
        {
            var place = $"the life \"{life}\"";
            See(LifeViolations.Split(violation).Kind, failed.Describe(), place, harm == Harm.ExposesData);
        }
        else if (result is { Life: null, Details: [.., var actual] } && DecryptionFailures.Matches(actual))
        {
            See(LifeViolations.Unreadable, actual.Trim(), "the reproduction of a listed bug", isProven: false);
        }

        void See(string key, string text, string place, bool isProven) => ActiveTrial.Current.Journal.Add(
            new JournalRecord.Sighting(SightingKind.Harm, key, text, place)
            {
                IsBase = build.Subject.IsBase,
                IsProven = isProven,
            });
    }
}
