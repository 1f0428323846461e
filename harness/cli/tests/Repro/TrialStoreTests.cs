using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

internal sealed class TrialStoreTests
{
    [TestCase("", ExpectedResult = Standing.Untried)]
    [TestCase("Unknown", ExpectedResult = Standing.Untried)]
    [TestCase("Unknown Unknown", ExpectedResult = Standing.NotShown)]
    [TestCase("Valid", ExpectedResult = Standing.NotShown)]
    [TestCase("Valid Invalid Valid", ExpectedResult = Standing.Shown)]
    public async Task<Standing> A_later_command_reads_the_results(string verdicts)
    {
        using var folder = await CreateAsync();
        var store = await OpenAsync(folder);
        foreach (var name in verdicts.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            store.Add(Read(folder), new(Enum.Parse<Verdict>(name), ""), isWhole: true);
        return (await OpenAsync(folder)).FindStanding(Read(folder));
    }

    [Test]
    public async Task A_result_holds_for_one_build_setup_and_reproduction(
        [Values("node", "x.txt", "defect", "variable", "argument")] string changed)
    {
        using var folder = await CreateAsync();
        (await OpenAsync(folder)).Add(Read(folder), new(Verdict.Invalid, ""), isWhole: true);

        await File.AppendAllTextAsync(folder.At(changed), "\n");
        var store = await OpenAsync(folder, Overrides.None.Then(settings => changed switch
        {
            "defect" => settings with { Defect = "stale-read" },
            "variable" => settings with { NodeEnv = settings.NodeEnv.Add("A", "1") },
            "argument" => settings with { NodeArgs = ["--a"] },
            _ => settings,
        }));

        Assert.That(store.FindStanding(Read(folder)), Is.EqualTo(Standing.Untried));
    }

    [Test]
    public async Task Repro_does_not_take_a_shortened_try_or_another_failure_for_a_result()
    {
        using var folder = await CreateAsync();
        var store = await OpenAsync(folder);

        store.Add(Read(folder), new(Verdict.Valid, ""), isWhole: false);
        store.Add(Read(folder), new(Verdict.Invalid, "") { IsOtherFailure = true }, isWhole: true);

        Assert.That(store.Find(Read(folder))?.Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [TestCase(true, ExpectedResult = Verdict.Unknown)]
    [TestCase(false, ExpectedResult = Verdict.Valid)]
    public async Task<Verdict> A_command_that_goes_on_from_stored_results_inherits_their_crashes(bool resumes)
    {
        using var folder = await CreateAsync();
        using (var first = new CommandJournal([]))
        {
            (await OpenAsync(folder)).Keep(first, resumes: false);
            first.Add(new JournalRecord.Sighting(SightingKind.Crash, "panic: nil", "panic: nil", "a test"));
        }

        using var second = new CommandJournal([]);
        (await OpenAsync(folder)).Keep(second, resumes);

        return second.Open.Verdict;
    }

    private static async Task<TestFolder> CreateAsync()
    {
        var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.At("node"), "a build");
        await File.WriteAllTextAsync(folder.At("x.txt"), "protocol redis\nGET a");
        await File.WriteAllTextAsync(
            folder.At("list.json"), """[{"id": "X", "link": "", "reproduction": {"run": "x.txt"}}]""");
        return folder;
    }

    private static KnownIssue Read(TestFolder folder) => KnownIssueFile.Read(folder.At("list.json"))[0];

    private static async Task<TrialStore> OpenAsync(TestFolder folder, Overrides? setup = null)
    {
        var (list, node) = (folder.At("list.json"), Subjects.Name(Driver.Process, folder.At("node"), null, null));
        var subject = new CampaignSubject(new(Driver.Process, ""), MachineAbilities.OfProcesses, node)
        {
            Known = new KnownIssueChoice([Read(folder)], Accepts: true)
            {
                Sources = [list],
                Texts = new Dictionary<string, string> { [list] = await File.ReadAllTextAsync(list) },
            },
        };
        return await TrialStore.OpenAsync(
            subject.CreateTrialRequest(folder.At("store")), setup ?? Overrides.None, CancellationToken.None);
    }
}
