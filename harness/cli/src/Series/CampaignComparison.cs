using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Campaigns;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Series;

/// <summary>
/// Compares the invalid runs of a campaign with the base, the quickest first. That the base shows a signature under
/// one plan excuses no other plan, where another bug may have the same signature.
/// </summary>
internal sealed class CampaignComparison(
    CampaignOrder order, ImmutableArray<Fault> faults, TextWriter output, Signals signals)
{
    /// <summary>
    /// Records the comparisons in the campaign's folder. A resumed campaign keeps those that were decided.
    /// </summary>
    /// <param name="against">Null if nothing is compared, which removes the comparisons of an earlier attempt.</param>
    public async Task RunAsync(BaseBuild? against, CampaignResult result, CampaignFolder folder)
    {
        var done = against is null ? [] : await ReadDecidedAsync(against, folder);
        ComparisonFile.WriteAll(folder.Root, done);
        if (against is null)
            return;

        var launcher = new CampaignLauncher(order.Store, order.Archive, faults);
        using var comparer = new BuildComparer(against, faults, output, signals);
        var invalid = result.Final.Where(outcome => outcome.Verdict == Verdict.Invalid);
        foreach (var outcome in invalid.OrderBy(outcome => outcome.Entry.Seconds))
        {
            var request = launcher.Request(order.Subjects[0], outcome.Run.Plan, outcome.Run.Name, folder: null);
            var first = RunSample.Read(new RunFolder(outcome.Entry.Folder!), request.KnownIssues, outcome.IsTestedBy);
            if (done.ContainsKey(outcome.Run.Id) || IsBlamedAlready(first, done))
                continue;

            await output.WriteAsync($"\n{outcome.Run.Id}: ");
            var shared = done.Values.SelectMany(run => run.Causes).Where(cause => cause.Status == CauseStatus.Shared);
            var runs = new PairedRuns(repeat: 1, fix: null)
            {
                SharedElsewhere = [.. shared.Select(cause => cause.Signature)],
            };
            runs.Add(first);
            var comparison = await comparer.CompareAsync(runs, [request], outcome.IsTestedBy);
            done = done.Add(outcome.Run.Id, comparison);
            ComparisonFile.WriteAll(folder.Root, done);
            foreach (var line in SeriesText.List(comparison))
                await output.WriteLineAsync(line);
        }
    }

    /// <summary>Such a run stays invalid without more runs.</summary>
    private static bool IsBlamedAlready(RunSample run, ImmutableDictionary<string, BuildComparison> done)
    {
        var causes = done.Values.SelectMany(comparison => comparison.Causes).ToList();
        var verdicts = run.Symptoms.Where(symptom => !symptom.IsAccepted && !symptom.IsConsequence)
            .Select(symptom =>
                causes.Where(one => one.Signature == symptom.Signature).Max(one => (Verdict?)one.Verdict))
            .ToList();
        return verdicts.Contains(Verdict.Invalid) && !verdicts.Contains(null);
    }

    private async Task<ImmutableDictionary<string, BuildComparison>> ReadDecidedAsync(
        BaseBuild against, CampaignFolder folder)
    {
        var decided = ComparisonFile.ReadAll(folder.Root).Where(run => run.Value.Verdict != Verdict.Unknown).ToList();
        var digest =
            decided.Count == 0 ? null : await Subjects.DigestAsync(against.Node, engine: null, signals.Abandon);
        return decided.Where(run => run.Value.BaseDigest == digest).ToImmutableDictionary(StringComparer.Ordinal);
    }
}
