using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

internal sealed class OtherHarmTests
{
    private const string Intact = "pair, bootstrap";

    /// <param name="baseShows">Null for no base.</param>
    [TestCase(Intact, LifeViolations.KeyOnDisk, null, ExpectedResult = Verdict.Invalid)]
    [TestCase(Intact, LifeViolations.KeyOnDisk, false, ExpectedResult = Verdict.Unknown)]
    [TestCase(Intact, LifeViolations.KeyOnDisk, true, ExpectedResult = Verdict.Valid)]
    [TestCase(Intact, LifeViolations.LostSet, null, ExpectedResult = Verdict.Unknown)]
    [TestCase(Intact, LifeViolations.NotServing, null, ExpectedResult = Verdict.Valid)]
    [TestCase($"{Intact}, old sidecar @0", LifeViolations.KeyOnDisk, null, ExpectedResult = Verdict.Valid)]
    public Verdict Grave_harm_in_an_undamaged_life_needs_a_base_that_shows_it(
        string life, string violation, bool? baseShows)
    {
        using var journal = new CommandJournal([]);
        using var command = ActiveTrial.BeginCommand(journal);
        var result = new FailedLife([(Life.Parse(life), new())], violation).ToOtherFailure();
        var node = Subjects.Name(Driver.Process, "node", null, null);
        var build = new CampaignSubject(new(Driver.Process, ""), MachineAbilities.OfProcesses, node)
            .CreateTrialRequest("store");

        OtherHarm.Record(result, build);
        if (baseShows is not null)
            journal.Add(new JournalRecord.NodeBegan(1, "n1", IsBase: true));
        if (baseShows == true)
            OtherHarm.Record(result, build with { Subject = node with { IsBase = true } });

        return journal.Open.Verdict;
    }
}
