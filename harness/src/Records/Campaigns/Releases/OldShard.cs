using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Releases;

/// <summary>
/// Reads a campaign folder written by a release without <c>shard.json</c>. <see cref="OldSummary"/> supplies what its
/// CI artifacts lack: the runs' verdicts, and whether known issues were accepted.
/// </summary>
internal static class OldShard
{
    /// <exception cref="JsonException">A file is damaged.</exception>
    /// <exception cref="FormatException">The shard or the id of a run is malformed.</exception>
    public static IEnumerable<JournalRecord> Read(CampaignFolder folder, ImmutableArray<Fault> faults)
    {
        var order = JsonSerializer.Deserialize<Dictionary<string, string>>(File.ReadAllText(folder.Order))!;
        var summary = new OldSummary(folder);
        var ends = JournalFile.Read<CampaignEntry>(folder.RunList)
            .Select(entry => ReadRun(folder, entry, summary, faults)).ToList();
        var runs = ends.Select(end => end.Run).Concat(summary.NotRun.Select(Outline))
            .DistinctBy(run => run.Id, StringComparer.Ordinal);

        // Those versions asked only that a complete campaign had all its runs, and it was not over before it had.
        var campaign = new Campaign(order["campaign"], IsComplete: false, [.. runs])
        {
            Impossible = summary.Impossible,
            Tested = SubjectFile.Read(folder),
        };
        var shard = Shard.TryParse(order["shard"]) ?? throw new FormatException($"{order["shard"]} is not a shard.");
        var shared = order.Where(item => item.Key is not ("campaign" or "shard" or "runs" or "version")).ToDictionary(StringComparer.Ordinal);
        var plan = new JournalRecord.Planned(campaign, new(shard, shared), Path.GetFileName(folder.Root));
        return [plan with { RunsDigest = order.GetValueOrDefault("runs") }, .. ends];
    }

    private static JournalRecord.RunEnded ReadRun(
        CampaignFolder folder, CampaignEntry entry, OldSummary summary, ImmutableArray<Fault> faults)
    {
        var run = Outline(entry.Id);
        if (entry.Folder is not { } recorded)
            return new(run, entry, Verdict: null);
        var plan = new RunFolder(RunLocator.Locate(folder, recorded)).Plan;
        run = run with
        {
            Plan = File.Exists(plan) ? PlanFile.Read(plan, faults) : run.Plan,
            Command = summary.CommandOf(recorded) ?? ReplayCommand.Rollout(plan, subject: null),
        };
        var end = OldCampaign.ReadRun(folder, run, entry);
        if (summary.RowOf(entry) is not var (verdict, why))
            return end;
        return end.Verdict is null
            ? end with { Verdict = Rebuild(verdict, why) }
            : end with { AcceptsKnown = verdict < new OutcomePolicy().Decide(end.Verdict).Verdict };
    }

    private static RunVerdict Rebuild(Verdict verdict, string why)
    {
        var finding = new Finding(CauseRecord.NoMechanism, why) { IsDoubt = verdict == Verdict.Unknown };
        var result = new CheckResult("verdict", verdict, verdict == Verdict.Valid ? [] : [finding], ImmutableSortedDictionary<string, long>.Empty);
        var causes = verdict == Verdict.Invalid ? why.Split("; ") : [];
        return new RunVerdict([result])
        {
            Causes = [.. causes.Select(what => new Cause(CauseRecord.NoMechanism, what, finding with { Message = "see the run's summary.txt" }, 1))],
        };
    }

    /// <summary>Reconstructs a placeholder run from its id, with the workload and seed but no steps.</summary>
    private static CampaignRun Outline(string id)
    {
        if (id.Split(' ') is not [var name, var workload, var driver, "seed", var seed])
            throw new FormatException($"{id} is not the id of a run.");
        var plan = new Plan
        {
            Version = Plan.OldestVersion,
            Seed = ulong.Parse(seed, CultureInfo.InvariantCulture),
            Settings = new PlanSettings { Nodes = 0, TimeLimit = default, Rate = 0, Concurrency = 0, Workload = workload, Faults = [], SnapshotCount = 0 },
            Steps = [],
        };
        return new CampaignRun(name, driver, plan, Command: "(not recorded)");
    }
}
