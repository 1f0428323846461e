using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class RemovedNamesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [TestCase("'quarantine': { 'min-groups': 2, 'checkers': ['bank'] }")]
    [TestCase("'explains': [{ 'kind': 'wrong-steps', 'steps': ['GET *'] }]")]
    [TestCase("'explains': { 'kind': 'stale-reads', 'age': 1 }")]
    [TestCase("'explains': [{ 'kind': 'node-down', 'proof': 'failed-write' }]")]
    [TestCase("'explains': [{ 'kind': 'failures', 'error': 'busy', 'through': 'follower' }]")]
    [TestCase("'explains': [{ 'kind': 'findings', 'fact': 'idle-since-snapshot' }]")]
    [TestCase("'explains': [{ 'kind': 'findings', 'when': { 'event': 'start', 'during': { 'event': 'lag' } } }]")]
    [TestCase("'explains': [{ 'kind': 'findings', 'when': { 'event': 'log', 'line': '(?<key>.+) is locked' } }]")]
    public void An_entry_that_rests_on_a_removed_name_loads_and_excuses_nothing(string fields)
    {
        var issue = ReadEntry(fields);

        Assert.That(issue.MatchesBySymptom, Is.False);
        Assert.That(((FindingsExplanation)issue.CompleteExplanations().Single()).Signature, Is.EqualTo(["none"]));
    }

    [Test]
    public void An_entry_keeps_what_was_not_removed()
    {
        var issue = ReadEntry("""
            'explains': [{ 'kind': 'lost-updates' }, { 'kind': 'failures', 'error': 'busy', 'through': 'any' }],
            'avoid': { 'workarounds': ['raise-sidecar-index', 'seed-store'], 'forwarding': true },
            'lives': [{ 'trigger': 'restart raised$', 'shows': ['stops'], 'shortest': ['lone, restart raised'] }]
            """);

        Assert.That(((FailuresExplanation)issue.Explanations.Single()).Error, Is.EqualTo("busy"));
        Assert.That(issue.Avoid!.Workarounds, Is.EqualTo(["seed-store"]));
        Assert.That((issue.Lives[0].Trigger, issue.Lives[0].Shortest[0]), Is.EqualTo(("restart$", "lone, restart")));
    }

    [TestCase("raise-sidecar-index")]
    [TestCase("forward-canaries")]
    [TestCase("transfer-when-stalled")]
    public void A_plan_and_a_scenario_lose_a_removed_workaround(string name)
    {
        var text = $$"""
            { 'version': 1, 'steps': [{ 'wait': { 'delay': 1 } }],
              'settings': { 'avoid': [{ 'issue': 'K-1', 'workarounds': ['{{name}}', 'seed-store'] }] } }
            """;
        var plan = ScenarioFile.Parse(text.Replace('\'', '"'), "old.json").PlanOf(1, Overrides.None);
        var stored = JsonNode.Parse(PlanFile.Bytes(plan))!;
        stored["settings"]!["avoid"]![0]!["workarounds"]!.AsArray().Add(name);
        stored["settings"]!["avoid"]![0]!["forwarded-commands"] = new JsonArray("SCAN");

        var read = PlanFile.Parse(Encoding.UTF8.GetBytes(stored.ToJsonString()), "plan.json", FaultCatalogue.All);

        Assert.That(plan.Settings.Avoid.Single().Workarounds, Is.EqualTo(["seed-store"]));
        Assert.That(read.Settings.Avoid.Single().Workarounds, Is.EqualTo(["seed-store"]));
    }

    [Test]
    public void A_life_restarts_without_raising_the_index() =>
        Assert.That($"{Life.Parse("lone, bootstrap, restart raised")}", Is.EqualTo("lone, bootstrap, restart"));

    [Test]
    public async Task Each_file_of_the_user_gets_one_warning()
    {
        var list = Write("list.json", "[{ 'id': 'K-1', 'link': '', 'quarantine': { 'checkers': ['bank'] } }]");
        var project = Write("jepsen.json", "{ 'accept-rare': true, 'known-issues': ['list.json'] }");

        var run = await CommandLineRun.OfAsync("judge", Path.Combine(_folder, "absent"), "--project", project);

        var warnings = run.Error.Split('\n').Where(line => line.StartsWith("Warning", StringComparison.Ordinal));
        Assert.That(ProjectFile.Read(project).Entries.Select(entry => entry.Key.Name), Is.EqualTo(["known-issues"]));
        Assert.That(
            warnings.Select(line => (line.Split(' ')[1], line.Split('(', ')')[1])),
            Is.EqualTo([(project, "accept-rare"), (list, "quarantine")]));
    }

    [TestCase(true, ExpectedResult = Verdict.Valid)]
    [TestCase(false, ExpectedResult = Verdict.Invalid)]
    public Verdict A_stored_verdict_of_a_rare_violation_stays(bool wasAccepted) => DecideStored($$"""
        'seen-once': [{ 'triggered': ['U-08'], 'accepted': {{(wasAccepted ? "true" : "false")}} }],
        'causes': [{ 'mechanism': 'stale-read', 'what': '', 'findings': 1, 'wrong-final-read': true,
          'parts': [{ 'shows': 'stale-read', 'checker': 'c', 'findings': 1, 'steps': ['GET: outdated'] }],
          'first': { 'kind': 'stale-read', 'message': '', 'diagnosis': 'GET: outdated' } }]
        """);

    [Test]
    public void A_stored_verdict_of_a_quarantined_check_stays_unknown() => Assert.That(
        DecideStored("""
            'issues': [{ 'id': 'K-1', 'showed': true, 'quarantined': ['c'] }],
            'remaining': [{ 'checker': 'c', 'verdict': 'unknown', 'looked': {},
              'findings': [{ 'kind': 'quarantined', 'message': '', 'doubt': true, 'issue': 'K-1' }],
              'not-tested': [{ 'reason': 'quarantined', 'name': 'c', 'why': '', 'issue': 'K-1' }] }],
            'causes': [{ 'mechanism': 'stale-read', 'what': '', 'findings': 1, 'known': 'K-1 link', 'explained': '',
              'first': { 'kind': 'stale-read', 'message': '' } }]
            """),
        Is.EqualTo(Verdict.Unknown));

    [Test]
    public void The_shipped_list_has_no_removed_name() =>
        Assert.That(RemovedNames.Migrate(ConfigFile.ParseAsWritten(KnownIssueFile.ReadShippedText(), "")), Is.Empty);

    /// <summary>Decides a verdict of release 1.10 after it was copied, as a merge does.</summary>
    private static Verdict DecideStored(string fields)
    {
        var text = $$"""
            { 'version': 2, {{fields}}, 'results': [{ 'checker': 'c', 'verdict': 'invalid', 'looked': {},
              'findings': [{ 'kind': 'stale-read', 'message': '' }] }] }
            """;
        using var stored = new MemoryStream(Encoding.UTF8.GetBytes(text.Replace('\'', '"')));
        using var copy = new MemoryStream();
        VerdictFile.Write(VerdictFile.Read(stored, "verdict.json"), copy);
        copy.Position = 0;
        return KnownCauses.Accept(VerdictFile.Read(copy, "copy.json"));
    }

    private KnownIssue ReadEntry(string fields) => KnownIssueLists
        .Combine([Write("list.json", $$"""[{ 'id': 'K-1', 'link': '', 'signature': 'write-lost', {{fields}} }]""")])
        .Single();

    private string Write(string name, string text)
    {
        File.WriteAllText(Path.Combine(_folder, name), text.Replace('\'', '"'));
        return Path.Combine(_folder, name);
    }
}
