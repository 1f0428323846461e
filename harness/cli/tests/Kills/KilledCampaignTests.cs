using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Kills;

/// <summary>A campaign of two short scenarios on real nodes, killed in the midst of the second.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Slow")]
internal sealed class KilledCampaignTests : IDisposable
{
    private readonly string _store = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_store, recursive: true);

    [Test]
    [Category("Nightly")]
    public async Task A_resumed_campaign_keeps_recorded_runs_and_runs_only_the_rest()
    {
        var file = Path.Combine(_store, "two.json");
        var (first, second) = (ShortRollout.Write(_store, "first", 1), ShortRollout.Write(_store, "second", 1));
        await File.WriteAllTextAsync(
            file, $$"""{"complete": true, "parts": [{"scenarios": ["{{first}}", "{{second}}"]}]}""");
        string[] command =
            ["campaign", file, "--jobs", "1", "--driver", "process", "--node-binary", BuiltPrograms.Node, "--store", _store];
        string journal;
        using (var campaign = SuiteProcess.Start(command))
        {
            await Eventually.IsTrue(
                () =>
                    campaign.HasEnded
                        || (Journal() is { } path
                            && JournalFile.Read<CampaignEntry>(path).Count == 1
                            && UnderWay().Any()),
                "one run is recorded and the next has clients");
            await campaign.KillAsync();
            journal = Journal()!;
        }

        var recorded = JournalFile.Read<CampaignEntry>(journal).Single();
        await File.AppendAllTextAsync(journal, """{"id":"seco""");

        var again = await SuiteProcess.RunAsync(command);

        var entries = JournalFile.Read<CampaignEntry>(journal);
        Assert.Multiple(() =>
        {
            Assert.That(again.Output, Does.Contain($"resuming {Path.GetDirectoryName(journal)}: 1 finished").And.Contain(": 2 runs ("), again.Error);
            Assert.That(entries[0], Is.EqualTo(recorded));
            // A busy machine may leave a run undecided, which is then tried once more.
            Assert.That(entries.Count(entry => entry.Id == recorded.Id), Is.EqualTo(VerdictOf(recorded) == Verdict.Unknown ? 2 : 1));
            Assert.That(entries.Select(entry => entry.Id).Distinct(), Has.Exactly(2).Items);
            Assert.That(
                File.ReadAllText(Path.Combine(Path.GetDirectoryName(journal)!, "junit.xml")),
                Does.Contain("first").And.Contain("second"));
        });
    }

    private string? Journal() =>
        Directory.Exists(Path.Combine(_store, "campaigns"))
            ? Directory.GetFiles(Path.Combine(_store, "campaigns"), "runs.jsonl", SearchOption.AllDirectories)
                .SingleOrDefault()
            : null;

    private IEnumerable<RunFolder> UnderWay() => new RunStore(_store).Runs.Where(run => !File.Exists(run.Verdict) && File.Exists(run.History) && new FileInfo(run.History).Length > 0);

    private static Verdict VerdictOf(CampaignEntry entry)
    {
        using var file = File.OpenRead(new RunFolder(entry.Folder!).Verdict);
        return VerdictFile.Read(file, "verdict").Verdict;
    }
}
