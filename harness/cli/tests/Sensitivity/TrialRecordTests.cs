using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tools.Sensitivity;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Sensitivity;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class TrialRecordTests : IDisposable
{
    private static readonly PlantedDefect Defect = new("stale", "D-184", "rollout-quiet", "linearizable", "Reads are stale.");

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Test]
    public void A_trial_outcome_round_trips_through_the_journal()
    {
        var trial = new Trial(ScenarioCatalogue.All[0], Defect, 7);
        using (var writing = new Journal<TrialRecord>(_file))
            writing.Append(TrialRecord.Of(new TrialOutcome(trial, Verdict.Invalid, ["linearizable", "durable"], TimeSpan.FromSeconds(12.34)), "1.0+abc"));

        using var reading = new Journal<TrialRecord>(_file);
        var outcome = reading.Entries.Single().OutcomeOf(trial);

        Assert.That(outcome.ToString(), Is.EqualTo("linearizable, durable in 12 s"));
        Assert.That(outcome.IsExpected, Is.True);
    }

    [TestCase("", ExpectedResult = "linearizable in 12 s")]
    [TestCase(""","missedPromises":["a"]""", ExpectedResult = "linearizable in 12 s; missed by the promise a")]
    public string A_defect_must_also_break_its_promises(string field)
    {
        const string Released =
            """ "row":"stale","seed":7,"verdict":"invalid","alarms":["linearizable"],"seconds":12,"build":"1" """;
        File.WriteAllText(_file, $"{{{Released}{field}}}\n");
        using var journal = new Journal<TrialRecord>(_file);

        return $"{journal.Entries.Single().OutcomeOf(new Trial(ScenarioCatalogue.All[0], Defect, 7))}";
    }

    [Test]
    public async Task Recorded_trials_are_not_run_again()
    {
        var trial = new Trial(ScenarioCatalogue.All[0], Defect, 7);
        using (var writing = new Journal<TrialRecord>(_file))
            writing.Append(new TrialRecord(trial.Row, trial.Seed, "invalid", ["linearizable"], 12, "1.0+abc"));
        using var journal = new Journal<TrialRecord>(_file);
        using var signals = new Signals(CancellationToken.None);
        using var output = new StringWriter();

        var code = await new SensitivityRun([Defect], _ => throw new InvalidOperationException("it is run again"), [], signals).RunAsync([trial], journal, report: null, output);

        Assert.That((code, output.ToString().Contains("1 of 1", StringComparison.Ordinal)), Is.EqualTo((0, true)));
    }
}
