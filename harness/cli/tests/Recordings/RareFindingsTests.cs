using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Recordings;

/// <summary>A real run with open races gets one wrong reply. Its unchanged verdict stands for a clean repeat.</summary>
[Category("Recorded")]
[Parallelizable(ParallelScope.Self)]
[FixtureLifeCycle(LifeCycle.SingleInstance)]
internal sealed class RareFindingsTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private RunVerdict _clean, _wrong;
    private RolloutRequest _request;

    private RunFolder Run => new(_folder.At("run"));

    public void Dispose() => _folder.Dispose();

    [OneTimeSetUp]
    public async Task EditOneReplyAsync()
    {
        Directory.CreateDirectory(Run.Root);
        await Checkout.RunAsync(
            "tar", "-xf", $"{RecordedRunTests.Folder}/expired-key.tar.xz", "-C", Run.Root, "--strip-components=1");
        _clean = await JudgeAsync();
        var history = Array.ConvertAll(await File.ReadAllLinesAsync(Run.History), line => JsonNode.Parse(line)!);
        var count = history.Where(one => (string?)one["type"] == "ok" && (string?)one["f"] == "read")
            .Select(one => (one["value"] as JsonArray)?[0] as JsonArray)
            .First(step => (string?)step?[0] == "HLEN" && $"{step[^1]}" == "1")!;
        count[^1] = 99;
        await File.WriteAllLinesAsync(Run.History, history.Select(one => one.ToJsonString()));
        _wrong = await JudgeAsync();
        var stored = StoredRun.Load(Run.Root, FaultCatalogue.All);
        _request = new()
        {
            Plan = stored.Plan,
            Subject = stored.Subject,
            Driver = new(Driver.Process, ""),
            Engines = ImmutableSortedDictionary<string, EngineAddress>.Empty,
            KnownIssues = new(KnownIssueFile.ShippedIssues, Accepts: true),
            Store = _folder.Path,
            Name = "dense",
        };
    }

    [TestCase(false, Verdict.Invalid, "1. ")]
    [TestCase(true, Verdict.Valid, "Warning: ")]
    public async Task A_violation_seen_once_passes_only_with_the_key(bool accepts, Verdict verdict, string top)
    {
        await DecideAsync(Create(accepts, _clean, _clean), _wrong);

        var run = new CampaignRun("dense", "process", _request.Plan, "replay");
        var outcome = new CampaignOutcome(run, new(run.Id, 1, Run.Root, null), ReadVerdict()) { AcceptsKnown = true };
        var result = new CampaignResult(new("nightly", IsComplete: false, [run]) { AcceptsKnown = true }, [outcome]);
        Assert.That(result.Verdict, Is.EqualTo(verdict));
        Assert.That(CampaignConclusion.Of(result, "."), Does.StartWith(top).And.Contain($"known-issue {Run.Root}"));
        Assert.That(CampaignPage.Format(result), Does.Match("seen once in three runs(?s).*open bugs: .*U-08"));
        Assert.That(await File.ReadAllTextAsync(Run.Summary), Does.Contain("seen once in three runs"));
    }

    [Test]
    public async Task It_fails_unless_both_repeats_make_the_check_and_pass()
    {
        var lacking = _clean with { Remaining = _clean.Remaining.RemoveAll(one => one.Checker == "redis-model") };
        foreach (var second in (RunVerdict?[])[_wrong, lacking, null])
            Assert.That(await DecideAsync(Create(accepts: true, _clean, second), _wrong), Is.EqualTo(Verdict.Invalid));
    }

    [Test]
    public async Task It_fails_if_another_run_of_the_campaign_had_it()
    {
        var rare = Create(accepts: true, _clean, _clean, _clean, _clean);

        Assert.That(await DecideAsync(rare, _wrong), Is.EqualTo(Verdict.Valid));
        Assert.That(await DecideAsync(rare, _wrong), Is.EqualTo(Verdict.Invalid));
    }

    [Test]
    public async Task The_key_needs_a_trigger_and_a_single_violation_that_a_quarantine_could_cover()
    {
        var cause = _wrong.Causes.Single(one => one.Known is null);
        RunVerdict[] others =
        [
            _wrong with { Issues = [] },
            _wrong with { Issues = [new("U-42") { Triggers = 1 }] },
            _wrong with { Causes = [cause, cause] },
            _wrong with { Causes = [cause with { Parts = [cause.Parts[0] with { Violations = 2 }] }] },
            _wrong with { Causes = [cause with { Parts = [cause.Parts[0] with { Checker = "stats" }] }] },
            _wrong with { Causes = [cause with { First = cause.First with { Kind = "nonce-reused" } }] },
            _wrong with { Causes = [cause with { Consequences = [Cause.NodeDown] }] },
            _wrong with { Causes = [cause with { Mechanism = "write-lost" }] },
        ];

        foreach (var other in others)
            Assert.That(await DecideAsync(Create(accepts: true, _clean, _clean), other), Is.EqualTo(Verdict.Invalid));
    }

    private RareFindings Create(bool accepts, params RunVerdict?[] repeats)
    {
        var left = new Queue<RunVerdict?>(repeats);
        return new(FaultCatalogue.All, TextWriter.Null)
        {
            Accepts = accepts,
            Launch = (request, _) => Task.FromResult(new JudgedRun(
                new RunStore(request.Store).Create(request.Name, DateTimeOffset.UtcNow),
                left.Dequeue() ?? throw new ClusterException("no node started"))),
        };
    }

    private async Task<Verdict> DecideAsync(RareFindings rare, RunVerdict first) =>
        _request.KnownIssues.Of((await rare.RepeatAsync(_request, new(Run, first), CancellationToken.None)).Verdict);

    private async Task<RunVerdict> JudgeAsync()
    {
        await CommandLineRun.OfAsync("judge", Run.Root, "--known-issues", "elastickv", "--accept-known");
        return ReadVerdict();
    }

    private RunVerdict ReadVerdict()
    {
        using var file = File.OpenRead(Run.Verdict);
        return VerdictFile.Read(file, Run.Verdict);
    }
}
