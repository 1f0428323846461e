using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Pruning;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Tests.Records.Reports;

namespace Elastickv.Jepsen.Harness.Tests.Records.Pruning;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class StorePrunerTests : IDisposable
{
    private static readonly PrunePolicy Everything = new() { Keep = 0, IncludesInvalid = true };

    private readonly DateTimeOffset _now = DateTimeOffset.UtcNow;
    private readonly TestFolder _folder = new();

    private string Root => _folder.At("store");

    private RunStore Store => new(Root);

    public void Dispose() => _folder.Dispose();

    [TestCase(25, null, null, "d10 d20 d30")]
    [TestCase(null, 1, null, "d10 d30")]
    [TestCase(null, null, 350_000, "d10 d20 d30")]
    [TestCase(45, 9, 250_000, "d10 d30")]
    [TestCase(45, 9, 900_000, "d10 d20 d30 d40")]
    public void The_oldest_runs_beyond_any_limit_are_removed_unless_they_are_invalid(int? days, int? keep, int? bytes, string left)
    {
        foreach (var age in (int[])[10, 20, 30, 40])
            Add(age, age == 30 ? Verdict.Invalid : Verdict.Valid);

        Prune(new PrunePolicy { OlderThan = days is { } limit ? TimeSpan.FromDays(limit) : null, Keep = keep, MaxBytes = bytes });

        Assert.That(Directory.GetDirectories(Root).Select(Path.GetFileName), Is.EquivalentTo(left.Split(' ')));
    }

    [Test]
    public void Invalid_runs_and_runs_without_a_readable_verdict_are_removed_only_on_request()
    {
        Add(1, Verdict.Invalid);
        File.WriteAllText(Add(2).Verdict, "{");
        var interrupted = Add(3);
        File.Delete(interrupted.Verdict);
        File.SetLastWriteTimeUtc(interrupted.Plan, _now.AddDays(-3).UtcDateTime);

        Assert.That(Prune(new PrunePolicy { Keep = 0 }), Is.Empty);
        Assert.That(Prune(Everything), Has.Count.EqualTo(3));
    }

    [Test]
    public void An_accepted_run_is_removed_and_one_with_a_new_or_unaccepted_cause_is_kept()
    {
        RunVerdict[] verdicts =
            [OutcomeSample.OnlyKnown, OutcomeSample.WithNewCause, OutcomeSample.OnlyKnown with { AcceptsKnown = false }];
        foreach (var (index, verdict) in verdicts.Index())
        {
            using var stream = File.Create(Add(index + 1).Verdict);
            VerdictFile.Write(verdict, stream);
        }

        Assert.That(Prune(new PrunePolicy { Keep = 0 }).Single().Label, Does.StartWith("d1/"));
    }

    [Test]
    public void A_dry_run_decides_the_same_and_removes_nothing()
    {
        var run = Add(1);

        Assert.That(Prune(Everything with { IsDryRun = true }), Is.EqualTo([run]));
        Assert.That(File.Exists(run.Verdict), Is.True);
    }

    [Test]
    public void The_latest_run_and_runs_in_progress_stay()
    {
        Store.MarkLatest(Add(1));
        using var held = RunLock.Share(Add(2));
        File.Delete(Add(3).Verdict);
        using var shrinking = new Journal<CampaignEntry>(Path.Combine(Add(4).Root, "shrink.jsonl"));

        Assert.That(Prune(Everything), Is.Empty);
    }

    [Test]
    public void Runs_of_a_campaign_stay_until_it_is_over()
    {
        var campaign = CampaignFolder.Open(Root, new Dictionary<string, string>(), _now);
        using (var journal = new Journal<CampaignEntry>(campaign.RunList))
            journal.Append(new CampaignEntry("a", 1, Add(1).Root, Error: null));
        var begun = new JournalRecord.RunBegan(CampaignSample.Run("b"), Add(2).Root);
        JournalSample.Store(campaign, JournalSample.Begin().With(begun));

        Assert.That(Prune(Everything), Is.Empty);
        campaign.Close();
        Assert.That(Prune(Everything), Has.Count.EqualTo(2));
        Assert.That(File.Exists(campaign.RunList), Is.True);
    }

    [Test]
    public void Links_are_not_followed_and_what_is_not_a_run_stays()
    {
        var outside = Add(1, store: new RunStore(_folder.At("outside")));
        var run = Add(2);
        Directory.CreateSymbolicLink(run.Captures, outside.Root);
        Directory.CreateSymbolicLink(Path.Combine(run.Nodes, "n1"), outside.Root);
        Directory.CreateSymbolicLink(Path.Combine(Root, "linked"), Path.GetDirectoryName(outside.Root)!);
        Directory.Move(Add(3).Root, Path.Combine(Root, "d3", "my-copy"));
        File.WriteAllText(Store.Archive, "");

        Assert.That(Prune(Everything), Is.EqualTo([run]));
        string[] untouched = [outside.Plan, Store.Archive, Path.Combine(Root, "d3", "my-copy", "plan.json")];
        Assert.That(untouched.Where(File.Exists), Is.EqualTo(untouched));
    }

    private List<RunFolder> Prune(PrunePolicy policy) =>
        [.. new StorePruner(Root, policy, _now).Prune(CancellationToken.None).Where(decision => decision.IsRemoved).Select(decision => decision.Run)];

    private RunFolder Add(int daysAgo, Verdict verdict = Verdict.Valid, RunStore? store = null)
    {
        var run = (store ?? Store).Create($"d{daysAgo}", _now.AddDays(-daysAgo));
        File.WriteAllText(run.Plan, "{}");
        Directory.CreateDirectory(run.Nodes);
        File.WriteAllBytes(Path.Combine(run.Nodes, "disk"), new byte[100_000]);
        using var stream = File.Create(run.Verdict);
        VerdictFile.Write(new RunVerdict([new CheckResult("c", verdict, [], ImmutableSortedDictionary<string, long>.Empty)]), stream);
        return run;
    }
}
