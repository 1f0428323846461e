using System.Text.RegularExpressions;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Tests.Plans.Files;

internal class PlanFileTests
{
    private string _file = "";

    [SetUp]
    public void CreateFile() => _file = Path.GetTempFileName();

    [TearDown]
    public void DeleteFile() => File.Delete(_file);

    [Test]
    public void A_plan_round_trips_through_its_file()
    {
        var plan = PlanGenerator.Generate(42, PlanSample.Settings with { Defect = "stale-read" }, PlanSample.Faults);
        PlanFile.Write(plan, _file);

        var again = PlanFile.Read(_file, PlanSample.Faults);

        Assert.Multiple(() =>
        {
            Assert.That(PlanText.Of(again), Is.EqualTo(PlanText.Of(plan)));
            Assert.That(again.Settings.Defect, Is.EqualTo("stale-read"));
            Assert.That(again.Steps, Has.Length.EqualTo(plan.Steps.Length));
            Assert.That(again.Settings.Captures, Is.EqualTo(6));
            Assert.That(
                again.Steps.OfType<CaptureStep>().Select(step => (step.Fault, step.Label)),
                Is.EqualTo(plan.Steps.OfType<CaptureStep>().Select(step => (step.Fault, step.Label))).And.Not.Empty);
        });
    }

    [Test]
    public void Seed_zero_round_trips()
    {
        PlanFile.Write(PlanGenerator.Generate(0, PlanSample.Settings, PlanSample.Faults), _file);

        Assert.That(PlanFile.Read(_file, PlanSample.Faults).Seed, Is.Zero);
    }

    /// <summary>Exactly as version 1 wrote it.</summary>
    [Test]
    public void A_version_1_plan_without_captures_is_read_unchanged()
    {
        const string Recorded = """
            {
              "version": 1, "seed": 7,
              "settings": { "nodes": 3, "time-limit": 60, "rate": 300, "concurrency": 15, "workload": "registers", "faults": [ "kill" ], "snapshot-count": 500 },
              "steps": [
                { "step": "fault-begin", "id": "f1", "when": { "at": 1.5 }, "fault": { "kind": "kill", "targets": [ "leader" ] } },
                { "step": "fault-end", "id": "f1-end", "when": { "after": [ "f1" ], "delay": 2 }, "fault": "f1" },
                { "step": "rollout", "id": "bootstrap", "when": { "after": [ "f1-end" ] }, "action": "bootstrap" }
              ]
            }
            """;
        File.WriteAllText(_file, Recorded);

        var plan = PlanFile.Read(_file, PlanSample.Faults);
        PlanFile.Write(plan, _file);

        Assert.Multiple(() =>
        {
            Assert.That(PlanText.Of(PlanFile.Read(_file, PlanSample.Faults)), Is.EqualTo(PlanText.Of(plan)));
            Assert.That((plan.Version, plan.Settings.Captures, plan.Steps.Length), Is.EqualTo((1, 0, 3)));
        });
    }

    [Test]
    public void An_old_plan_with_new_settings_is_stored_as_version_4_and_read_back()
    {
        var rule = new AvoidedFault(AvoidedFault.Restarts) { Until = RolloutAction.Bootstrap, Entries = 5, Seconds = 0.5 };
        var settings = PlanSample.Settings with
        {
            NodeArgs = ["--fast"],
            NodeEnv = PlanSample.Settings.NodeEnv.Add("Mixed_Case", "1"),
            Avoid = [new Avoidance { Issue = "X-1", Commands = ["SCAN"], Faults = [rule] }],
        };
        PlanFile.Write(PlanSample.Of() with { Version = 3, Settings = settings }, _file);

        var plan = PlanFile.Read(_file, PlanSample.Faults);

        Assert.Multiple(() =>
        {
            Assert.That(plan.Version, Is.EqualTo(4));
            Assert.That(plan.Settings.NodeArgs, Is.EqualTo(settings.NodeArgs));
            Assert.That(plan.Settings.NodeEnv, Is.EqualTo(settings.NodeEnv));
            Assert.That(plan.Settings.Avoid.Single().Faults.Single(), Is.EqualTo(rule));
        });
    }

    [TestCase("""  "node-env": { "A=B": "1" }  """, "NAME=VALUE")]
    [TestCase("""  "node-env": { "A": null }  """, "variable A")]
    [TestCase("""  "node-args": [ null ]  """, "node argument")]
    [TestCase("""  "unencrypted": true  """, "needs encryption")]
    [TestCase("""  "avoid": [ null ]  """, "avoid is null")]
    [TestCase("""  "avoid": [ { "commands": [ "" ] } ]  """, "command is empty")]
    [TestCase("""  "avoid": [ { "faults": [ { "fault": "kil" } ] } ]  """, "kil is unknown")]
    [TestCase("""  "avoid": [ { "faults": [ { "fault": "kill", "from": "boot" } ] } ]  """, "unknown step boot")]
    [TestCase(
        """  "avoid": [ { "faults": [ { "fault": "kill", "from": "rotate-raft", "until": "bootstrap" } ] } ]  """,
        "before rotate-raft")]
    [TestCase("""  "avoid": [ { "faults": [ { "fault": "kill", "entries": 5 } ] } ]  """, "set until")]
    [TestCase("""  "avoid": [ { "faults": [ { "fault": "kill", "until": "bootstrap", "seconds": -1 } ] } ]  """, "seconds from 0")]
    public void A_wrong_setting_of_version_4_is_refused(string setting, string reason)
    {
        PlanFile.Write(PlanSample.Of(PlanSample.Rollout(RolloutAction.Bootstrap)), _file);
        File.WriteAllText(_file, File.ReadAllText(_file).Replace("\"nodes\"", $"{setting}, \"nodes\"", StringComparison.Ordinal));

        Assert.That(
            () => PlanFile.Read(_file, PlanSample.Faults),
            Throws.TypeOf<PlanException>().With.Message.StartsWith(_file).And.Message.Contains(reason));
    }

    [Test]
    public void Times_are_stored_as_seconds()
    {
        PlanFile.Write(PlanSample.Of(PlanSample.Kill("f1", "leader", new Trigger { At = TimeSpan.FromMilliseconds(2_500) }), PlanSample.End("f1")), _file);

        Assert.That(File.ReadAllText(_file), Does.Contain("\"at\": 2.5"));
    }

    [TestCase("", "it is empty.")]
    [TestCase("{", "line 1")]
    [TestCase("null", "not a plan")]
    [TestCase("""{"version":1}""", "it lacks seed, settings, steps.")]
    [TestCase("""{"version":1,"seed":1,"colour":"red"}""", "at $.colour: colour is not a known field.")]
    [TestCase("""{"version":1,"seed":1,"seed":2}""", "seed is given twice.")]
    [TestCase("""{"version":1,"seed":"x"}""", "at $.seed: the value has the wrong type")]
    public void An_invalid_plan_error_names_the_file_and_no_internal_types(string content, string named)
    {
        File.WriteAllText(_file, content);

        Assert.That(
            () => PlanFile.Read(_file, PlanSample.Faults),
            Throws.TypeOf<PlanException>().With.Message.StartsWith(_file).And.Message.Contains(named).And.Message.Not.Contains("Jepsen.").And.Message.Not.Contains("System."));
    }

    [Test]
    public void A_folder_is_no_plan() =>
        Assert.That(() => PlanFile.Read(Path.GetTempPath(), PlanSample.Faults), Throws.TypeOf<PlanException>().With.Message.Contains("is a folder"));

    [Test]
    public void A_plan_has_the_syntax_of_a_scenario_file()
    {
        var plan = PlanGenerator.Generate(42, PlanSample.Settings, PlanSample.Faults);
        PlanFile.Write(plan, _file);
        File.WriteAllText(_file, '\uFEFF' + File.ReadAllText(_file).Replace("  }", ", /* edited */ }", StringComparison.Ordinal));

        Assert.That(PlanFile.Bytes(PlanFile.Read(_file, PlanSample.Faults)), Is.EqualTo(PlanFile.Bytes(plan)));
    }

    [Test]
    public void An_unknown_property_of_a_step_is_refused_and_not_left_out()
    {
        PlanFile.Write(PlanSample.Of(PlanSample.Rollout(RolloutAction.Bootstrap)), _file);
        File.WriteAllText(_file, File.ReadAllText(_file).Replace("\"action\"", "\"speed\": 3, \"action\"", StringComparison.Ordinal));

        Assert.That(() => PlanFile.Read(_file, PlanSample.Faults), Throws.TypeOf<PlanException>().With.Message.Contains("speed"));
    }

    [TestCase("""{ "kind": "earthquake", "targets": ["leader"] }""", "the fault earthquake is unknown; use one of kill, delay.")]
    [TestCase("""{ "targets": ["leader"] }""", "it lacks kind.")]
    [TestCase("""{ "kind": "delay", "targets": ["leader"] }""", "it lacks by.")]
    [TestCase("""{ "kind": "delay", "by": "long", "targets": ["leader"] }""", "at $.by: the value has the wrong type")]
    [TestCase("""{ "kind": "kill", "by": 1, "targets": ["leader"] }""", "at $.by: by is not a known field.")]
    public void A_fault_that_is_unknown_or_lacks_a_parameter_is_refused_with_its_place(string fault, string reason)
    {
        PlanFile.Write(PlanSample.Of(PlanSample.Kill("f1", "leader"), PlanSample.End("f1")), _file);
        File.WriteAllText(_file, Regex.Replace(File.ReadAllText(_file), "\"fault\": {[^}]*}", $"\"fault\": {fault}", RegexOptions.None, TimeSpan.FromSeconds(1)));

        Assert.That(() => PlanFile.Read(_file, PlanSample.Faults), Throws.TypeOf<PlanException>().With.Message.Contains($"at $.steps[0].fault: {reason}"));
    }

    [Test]
    public void A_file_that_is_not_there_is_refused() =>
        Assert.That(() => PlanFile.Read(_file + ".none", PlanSample.Faults), Throws.TypeOf<PlanException>().With.Message.Contains("cannot be read"));
}
