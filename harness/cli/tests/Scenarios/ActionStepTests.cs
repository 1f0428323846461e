using System.Globalization;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Commands;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Scenarios;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ActionStepTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [TestCase("""{"program": "/bin/true"}""", "--allow-program")]
    [TestCase("""{"program": "a", "id": "../b"}""", "an id of")]
    [TestCase("""{"program": "a", "timeout": 0}""", "timeout")]
    [TestCase("""{"call": "Status"}""", "Service.Method")]
    [TestCase("""{"call": "A.B", "until": "("}""", "until")]
    [TestCase("""{"call": "A.B", "target": "n7"}""", "n7")]
    [TestCase("""{"call": "A.B", "with": {"id": "${job.id}"}}""", "in place of job")]
    public void A_bad_step_is_refused(string step, string remedy) =>
        Assert.That(() => ScenarioFile.Read(Write(step)), Throws.TypeOf<PlanException>().With.Message.Contains(remedy));

    [Test]
    public void An_exported_scenario_keeps_its_calls_and_programs()
    {
        var plan = ScenarioFile.Read(Write("""
            {"call": "A/B", "with": {"n": 1}, "until": "x", "target": "n1"},
            {"program": "a", "args": ["b"], "timeout": 2, "may-fail": true, "sealed": true}
            """)).PlanOf(1, Overrides.None);

        var again = ScenarioFile.Parse(ScenarioExport.Format(plan, ""), "own.json").PlanOf(1, Overrides.None);

        Assert.That(PlanFile.Bytes(again), Is.EqualTo(PlanFile.Bytes(plan)));
        Assert.That(again.Steps[1] is ProgramStep { Args: ["b"], MayFail: true, Sealed: true, Limit.TotalSeconds: 2 });
    }

    [TestCase("campaign", "gate")]
    [TestCase("campaign", "nightly")]
    [TestCase("rollout", "--plan")]
    public async Task A_program_needs_permission_in_a_projects_campaigns_and_in_replays(string command, string word)
    {
        var (plan, project) = (_folder.At("plan.json"), _folder.At("jepsen.json"));
        PlanFile.Write(ScenarioFile.Read(Write("""{"program": "true"}""")).PlanOf(1, Overrides.None), plan);
        await File.WriteAllTextAsync(project, """{"scenarios": "own.json", "allow-program": "another"}""");

        var run = await CommandLineRun.OfAsync(
            command, word == "--plan" ? $"--plan={plan}" : word, "--project", project, "--driver", "process");

        Assert.That((run.Code, run.Error.Contains("not allowed", StringComparison.Ordinal)), Is.EqualTo((254, true)));
    }

    [TestCase("exit 3", false, ExpectedResult = false)]
    [TestCase("exit 3", true, ExpectedResult = true)]
    [TestCase("head -c 17000000 /dev/zero", true, ExpectedResult = false)]
    [TestCase("./missing", true, ExpectedResult = false)]
    public async Task<bool> A_program_may_fail_only_if_its_step_says_so(string script, bool mayFail)
    {
        var programs = new Dictionary<string, string>(StringComparer.Ordinal) { ["a"] = WriteProgram(script) };
        var step = new ProgramStep { Id = "p", When = new Trigger(), Program = "a", MayFail = mayFail };

        return (await new ScenarioActions(new RunFolder(_folder.Path), programs).RunAsync(step, [], [], default))
            .IsDone;
    }

    [TestCase("timeout 60")]
    [TestCase("setsid")]
    public async Task A_child_that_leaves_the_process_group_ends_with_the_program(string wrapper)
    {
        var program = WriteProgram($"""
            {wrapper} sh -c 'echo $$ >pid; exec sleep 60' >/dev/null 2>&1 &
            until [ -s pid ]; do sleep 0.05; done
            """);
        var programs = new Dictionary<string, string>(StringComparer.Ordinal) { ["a"] = program };
        var step = new ProgramStep { Id = "p", When = new Trigger(), Program = "a" };

        await new ScenarioActions(new RunFolder(_folder.Path), programs).RunAsync(step, [], [], default);

        var pid = int.Parse(await File.ReadAllTextAsync(_folder.At("pid")), CultureInfo.InvariantCulture);
        Assert.That(() => ProcessIdentity.Of(pid), Is.Null.After(10_000, 20));
    }

    [Test]
    [Category("Slow")]
    public async Task A_cleartext_export_is_a_violation_and_a_failed_step_is_inconclusive()
    {
        var program = WriteProgram("""
            exec 3<>"/dev/tcp/${JEPSEN_LEADER_REDIS/://}"
            printf '*3\r\n$3\r\nSET\r\n$4\r\nmine\r\n$40\r\n%s\r\n' "$(head -1 "$JEPSEN_VALUES")" >&3
            printf '*2\r\n$3\r\nGET\r\n$4\r\nmine\r\n' >&3
            head -3 <&3 | "$@" >"$JEPSEN_OUTPUT/dump"
            """);
        var scenario = Write("""
            {"rollout-to": "enable-raft-envelope"},
            {"call": "EncryptionAdmin.GetCapability", "id": "me", "until": "full_node_id"},
            {"call": "EncryptionAdmin.ResyncSidecar", "with": {"caller_full_node_id": "${me.full_node_id}"}},
            {"call": "RawKV.RawPut", "with": {"key": "YQ==", "value": "AP+A"}},
            {"call": "RawKV.RawGet", "id": "token", "with": {"key": "YQ=="}},
            {"call": "RawKV.RawGet", "id": "none", "with": {"key": "${token.value}"}, "until": "\"exists\":false"},
            {"call": "RawKV.RawPut", "with": {"key": "${token.value}", "value": "${none.value}"}},
            {"call": "RawKV.RawGet", "with": {"key": "AP+A"}, "until": "\"exists\":true"},
            {"call": "RaftAdmin.Missing", "id": "missing", "may-fail": true},
            {"program": "export.sh", "id": "clear", "args": "gzip"},
            {"program": "export.sh", "id": "opaque", "args": "sha256sum"},
            {"program": "export.sh", "id": "slow", "args": ["sleep", "600"], "timeout": 0.5}
            """);

        var run = await CommandLineRun.OfAsync(
            "scenario", scenario, "--allow-program", program, "--node-binary", BuiltPrograms.Node,
            "--store", _folder.At("runs"));

        Assert.That(run.Code, Is.EqualTo(1), run.Output + run.Error);
        var verdict = StoredVerdict.Read(new RunFolder(_folder.At("runs/latest")), "latest");
        var doubts = verdict.Results.SelectMany(result => result.Findings).Where(finding => finding.IsDoubt);
        Assert.That(
            verdict.Causes.Where(cause => !cause.First.IsDoubt)
                .Select(cause => (cause.Signature, cause.Nodes.Single())),
            Is.EqualTo([("cleartext: export", "clear")]));
        Assert.That(
            doubts.Select(doubt => (doubt.Subject, MayBeRetried: LoadEffects.Explain(doubt))),
            Is.EqualTo([("missing", false), ("slow", true)]),
            run.Output);
        Assert.That(run.Output, Does.Match("Replay: .* --allow-program .*export.sh"));
    }

    private string Write(string steps)
    {
        File.WriteAllText(
            _folder.At("own.json"), $$"""{"version": 1, "settings": {"nodes": 1}, "steps": [{{steps}}]}""");
        return _folder.At("own.json");
    }

    private string WriteProgram(string script)
    {
        var path = _folder.At("export.sh");
        File.WriteAllText(path, $"#!/usr/bin/env bash\n{script}\n");
        File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        return path;
    }
}
