using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Harness.Tests.Records.Archives;
using Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

namespace Elastickv.Jepsen.Harness.Tests.Records.Serving;

/// <summary>A store with runs of every kind, one each ten minutes.</summary>
internal static class StoreSample
{
    private static readonly string[] Names = ["rollout", "nightly", "defect-stale-read"];
    private static readonly RunVerdict Sound = new([.. PageSample.Verdict.Results.Select(result => result with { Verdict = Verdict.Valid, Findings = [] })]);
    private static readonly RunVerdict Undecided = new([.. Sound.Results.Select(result => result with { Verdict = Verdict.Unknown })]);

    private static readonly RunVerdict Lost = new([PageSample.Verdict.Results[0], .. Sound.Results.Skip(1)])
    {
        Causes = [new Cause("write-lost", "an acknowledged write is lost", new Finding("lost-write", "r3 has lost what it was told to keep") { Node = "n2" }, 3) { Nodes = ["n2", "n3"] }],
    };

    public static void Write(string folder, int runs)
    {
        var store = new RunStore(folder);
        for (var number = 0; number < runs; number++)
        {
            var run = store.Create(Names[number % Names.Length], Started(number));
            var plan = PlanSample.Of(PlanSample.Kill("f1", "n2"));
            PlanFile.Write(plan with { Seed = (ulong)number, Settings = plan.Settings with { Defect = number % 3 == 2 ? "stale-read" : null } }, run.Plan);
            if (number == 0)
                continue;
            using var verdict = File.Create(run.Verdict);
            VerdictFile.Write(Judgement(number), verdict);
        }
    }

    /// <summary>What one run has besides: a history, a timeline, a report, and files of a node.</summary>
    public static void Fill(RunFolder run)
    {
        using (var history = HistoryWriter.Create(run.History))
            history.Append([.. PageSample.History(500)]);
        File.WriteAllText(run.Timeline, """{"time":12345,"kind":"phase","name":"phase0","nodes":[]}""" + "\n");
        File.WriteAllText(run.Summary, "INVALID\n");
        File.WriteAllText(run.Report, PageSample.Write(PageSample.History(500)));
        Directory.CreateDirectory(run.Node("n1"));
        File.WriteAllText(Path.Combine(run.Node("n1"), "report.html"), "<script>alert(1)</script>");
        File.CreateSymbolicLink(Path.Combine(run.Node("n1"), "way-out"), "/etc");
    }

    /// <summary>A campaign that goes on, with the newest runs of the store; its journal is held until it is disposed of.</summary>
    public static Journal<CampaignEntry> OpenCampaign(string folder, int runs)
    {
        var order = new Dictionary<string, string> { ["campaign"] = "gate", ["shard"] = "2/4" };
        var journal = new Journal<CampaignEntry>(CampaignFolder.Open(folder, order, ArchiveSample.Start).RunList);
        foreach (var run in new RunStore(folder).Runs.Take(runs))
            journal.Append(new CampaignEntry("wiped-sidecar registers process seed 1", 12.5, run.Root, Error: null));
        return journal;
    }

    /// <summary>Its archive, with the oldest runs that are judged.</summary>
    public static async Task ArchiveAsync(string folder, int runs, int operations = 200)
    {
        var archive = new SqliteArchive(new RunStore(folder).Archive);
        for (var number = 1; number <= runs; number++)
        {
            var run = ArchiveSample.Run(number, Judgement(number).Verdict, operations: operations);
            await archive.AddAsync(run with { Outline = run.Outline with { Commit = $"{number / 10:x8}c0ffee", Folder = $"{Names[number % Names.Length]}/{Started(number).ToString(RunFolder.TimeFormat, CultureInfo.InvariantCulture)}" }, Verdict = Judgement(number) }, default);
        }
    }

    private static DateTimeOffset Started(int number) => ArchiveSample.Start.AddMinutes(10 * number);

    private static RunVerdict Judgement(int number) => number % 3 == 2 ? PageSample.Verdict : number % 41 == 7 ? Lost : number % 17 == 3 ? Undecided : Sound;
}
