using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>Every command that reads a stored campaign comes to the same result.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Recorded")]
internal sealed class AgreementTests : IDisposable
{
    private const string PullRequests = "Campaigns/pull-requests.tar.xz", Passed = "pull-request-19a4c090";
    private const string Reply = "00000000000a changed redis COMMAND: 83 -> 84; example: redis: COMMAND COUNT";

    private readonly TestFolder _folder = new();

    /// <summary>What is done to a pull request that has passed.</summary>
    [Flags]
    internal enum Edits
    {
        None = 0,
        ChangedReply = 1,
        FailingRun = 2,
        ReusedNonce = 4,
        RemovedAnswers = 8,
    }

    private string Merged => _folder.At("merged");

    private string Approved => _folder.At("approved.txt");

    public void Dispose() => _folder.Dispose();

    [TestCase("Fixtures/store-8ca28e62-campaign.tar.gz", "store/campaigns/20261226T205721.076Z", 0)]
    [TestCase("Fixtures/store-31a20aa8-valid.tar.xz", "store/campaigns/20270103T113035.929Z", 0)]
    [TestCase("Fixtures/store-b4cddc2c-valid.tar.xz", "store/campaigns/20270104T160517.447Z", 0)]
    [TestCase("Fixtures/store-820097ed-valid.tar.xz", "store/campaigns/20270105T144618.720Z", 0)]
    [TestCase("Fixtures/store-820097ed-valid.tar.xz", "store/campaigns/20270105T144651.875Z", 0)]
    [TestCase(PullRequests, Passed, 0)]
    [TestCase(PullRequests, $"red-{Passed}", 1)]
    public async Task A_released_campaign_keeps_its_exit_code(string archive, string campaign, int code)
    {
        await UnpackAsync(archive);

        await AgreeAsync(code, _folder.At(campaign));
    }

    [TestCaseSource(nameof(ListAttempts))]
    public async Task No_attempt_hides_what_another_has_seen(Edits first, Edits? second)
    {
        var all = first | (second ?? Edits.None);
        string[] attempts = second is { } later
            ? [await StoreAsync("1", first), await StoreAsync("2", later)]
            : [await StoreAsync("1", first)];

        await AgreeAsync(all == Edits.None ? ExitCode.Valid : ExitCode.Invalid, attempts);

        foreach (var path in all == Edits.None ? [] : (string[])[_folder.At("shard"), Merged])
        {
            await File.WriteAllTextAsync(Approved, "");
            var run = await CommandLineRun.OfAsync("approve", path, "--approved-changes", Approved);
            int[] codes = all == Edits.ChangedReply ? [ExitCode.Valid] : [ExitCode.Invalid, ExitCode.BadInput];
            string[] lines = all == Edits.ChangedReply ? [Reply] : [];
            Assert.That(codes, Does.Contain(run.Code), $"{path}: {run.Output}{run.Error}");
            Assert.That(await File.ReadAllLinesAsync(Approved), Is.EqualTo(lines), path);
        }
    }

    [Test]
    public async Task The_lives_of_a_campaign_are_not_approved_beside_its_failing_run([Values("", "/")] string end)
    {
        var campaign = await StoreAsync("1", Edits.ChangedReply | Edits.FailingRun);
        var lives = Directory.CreateDirectory(Path.Combine(campaign, "lives")).FullName;
        File.Move(Path.Combine(campaign, TwinReport.FileName), Path.Combine(lives, TwinReport.FileName));

        var run = await CommandLineRun.OfAsync("approve", lives + end, "--approved-changes", Approved);

        Assert.That((run.Code, File.Exists(Approved)), Is.EqualTo((ExitCode.Invalid, false)), run.Output + run.Error);
    }

    /// <summary>The log is of a comparison that was interrupted before its replays had proven the reuse.</summary>
    [Test]
    public async Task Nothing_is_approved_beside_a_grave_finding_that_is_still_open()
    {
        var log = Path.Combine(Checkout.Root, "harness/cli/tests/Fixtures/hidden-nonce.jsonl.gz");

        var judged = await CommandLineRun.OfAsync("judge", log);
        var run = await CommandLineRun.OfAsync("approve", log, "--approved-changes", Approved, "--looser");

        Assert.That(judged.Code, Is.AnyOf(ExitCode.Invalid, ExitCode.Unknown), judged.Error);
        Assert.That((run.Code, File.Exists(Approved)), Is.EqualTo((ExitCode.Invalid, false)), run.Output + run.Error);
        Assert.That(run.Output, Does.Contain("cannot be approved").And.Contain("nonce"));
    }

    private static IEnumerable<object?[]> ListAttempts()
    {
        var random = new Random(149);
        return
        [
            [Edits.None, Edits.None],
            [Edits.ChangedReply, null],
            [Edits.ChangedReply | Edits.FailingRun, null],
            [Edits.RemovedAnswers, null],
            [Edits.ReusedNonce, Edits.ChangedReply],
            [Edits.FailingRun, Edits.None],
            .. Enumerable.Range(0, 4).Select(_ => (object?[])[(Edits)random.Next(16), (Edits)random.Next(16)]),
        ];
    }

    private async Task AgreeAsync(int code, params string[] attempts)
    {
        var judged = new List<CommandLineRun>();
        foreach (var attempt in attempts)
            judged.Add(await CommandLineRun.OfAsync("judge", attempt));
        var merged = await CommandLineRun.OfAsync(["merge", .. attempts, "--out", Merged]);
        var again = await CommandLineRun.OfAsync("judge", Merged);

        Assert.That(
            (judged.Max(run => run.Code), merged.Code, again.Code),
            Is.EqualTo((code, code, code)),
            string.Concat(judged.Append(merged).Append(again).Select(run => run.Output + run.Error)));
    }

    private async Task<string> StoreAsync(string name, Edits edits)
    {
        await UnpackAsync(PullRequests);
        var folder = Path.Combine(Directory.CreateDirectory(_folder.At("shard")).FullName, name);
        Directory.Move(_folder.At(Passed), folder);
        var reply = new TwinDifference("redis: COMMAND answers differently", ["COMMAND COUNT"], "COMMAND", "83", "84")
        {
            Direction = Direction.Changed,
            Approval = Reply,
        };
        var nonce = new TwinDifference("a nonce is used twice", ["delete the sidecar"], "violations", "", "");
        TwinDifference[] replies = edits.HasFlag(Edits.ChangedReply) ? [reply] : [];
        TwinDifference[] broken = edits.HasFlag(Edits.ReusedNonce) ? [nonce] : [];
        (TwinReport.Read(folder)! with { Differences = [.. replies, .. broken] }).Write(folder);
        if (edits.HasFlag(Edits.FailingRun))
        {
            await using var file = File.Create(Directory.GetFiles($"{folder}/verdicts", "rollout-quiet-*").Single());
            VerdictFile.Write(CampaignSample.Judgement(Verdict.Invalid), file);
        }

        if (edits.HasFlag(Edits.RemovedAnswers))
        {
            await File.WriteAllTextAsync($"{folder}/verdict.json", """{"version": 2, "verdict": "invalid"}""");
            File.Delete(Path.Combine(folder, TwinReport.FileName));
        }

        return folder;
    }

    private async Task UnpackAsync(string archive) => Assert.That(
        await Checkout.RunAsync("tar", "-xf", $"harness/cli/tests/{archive}", "-C", _folder.Path), Is.EqualTo((0, "")));
}
