using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Campaigns;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Series;

/// <summary>
/// Compares every run of a campaign that has violations with the base, accepted ones too: the base may have fixed a
/// listed bug.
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
        var shown = result.Final.RemoveAll(outcome => outcome.Judgement?.Verdict != Verdict.Invalid);
        var done = against is null ? [] : await ReadDecidedAsync(against, folder);

        // A repeat since then needs a comparison of its own.
        done = done.RemoveRange(
            shown.Where(one => ComparisonFile.Read(new RunFolder(one.Entry.Folder!)) is null)
                .Select(one => one.Run.Id));
        var open = shown.RemoveAll(outcome => done.ContainsKey(outcome.Run.Id));
        ComparisonFile.WriteAll(folder.Root, done);
        if (against is null || open.IsEmpty)
            return;

        var group = new ComparisonGroup(shown.Length * order.Shard.Count);
        using var comparer = new BuildComparer(against, faults, output, signals);
        await output.WriteLineAsync();
        await foreach (var (id, comparison) in comparer.CompareAsync(group, [.. open.Select(one => Begin(group, one))]))
        {
            done = done.Add(id, comparison);
            ComparisonFile.WriteAll(folder.Root, done);
            foreach (var line in SeriesText.List(comparison).Prepend(PrintableText.Of($"{id}: {comparison.Reason}")))
                await output.WriteLineAsync(line);
        }
    }

    private PlanComparison Begin(ComparisonGroup group, CampaignOutcome outcome)
    {
        var first = new JudgedRun(new RunFolder(outcome.Entry.Folder!), outcome.Judgement!);
        var runs = group.Begin(RunSample.Of(first, outcome.Policy), outcome.Entry.Seconds);
        runs.IsTestedElsewhere = outcome.IsTestedBy(first.Verdict);
        var request = new CampaignLauncher(order.Store, order.Archive, faults)
            .Request(order.Subjects[0], outcome.Run.Plan, outcome.Run.Name, folder: null);
        return new PlanComparison(first, runs, [request], outcome.Policy, outcome.Run.Id);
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
