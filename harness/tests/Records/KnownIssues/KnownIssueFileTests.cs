using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Tests.Records.KnownIssues;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class KnownIssueFileTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Test]
    public void The_fields_of_an_issue_are_read()
    {
        var issue = Read("""[{"id": "EK-1", "link": "https://example.org/1", "scenario": "duplicate-forward", "mechanism": "write-twice", "after": "reset", "nodes": ["d9a031d"]}]""").Single();

        Assert.That(
            (issue.ToString(), issue.Scenario, issue.Mechanism, issue.Message, issue.After, issue.Nodes.Single()),
            Is.EqualTo(("EK-1 https://example.org/1", "duplicate-forward", "write-twice", (string?)null, "reset", "d9a031d")));
    }

    [TestCase("\"write-twice\"", 1)]
    [TestCase("""["write-twice", "write-lost: append"]""", 2)]
    public void A_signature_is_one_text_or_a_list(string signature, int count) =>
        Assert.That(Read($$"""[{"id": "a", "link": "b", "signature": {{signature}}}]""").Single().Signature, Has.Length.EqualTo(count));

    [Test]
    public void An_issue_is_avoided_everywhere_but_in_its_scenario()
    {
        var issues = Read("""
            [{"id": "a", "link": "b", "signature": "c", "scenario": "own", "nodes": ["d9a"],
              "avoid": {"node-env": {"A_B": "1"}, "faults": [{"fault": "kill", "from": "bootstrap"}]}}]
            """);

        var avoided = KnownCauses.Avoidances(issues, "d9a031d", scenario: null).Single();

        Assert.That((avoided.Issue, avoided.NodeEnv["A_B"], avoided.Faults.Single().From), Is.EqualTo(("a", "1", "bootstrap")));
        Assert.That(KnownCauses.Avoidances(issues, "d9a031d", "own"), Is.Empty);
        Assert.That(KnownCauses.Avoidances(issues, "another node", scenario: null), Is.Empty);
    }

    [Test]
    public void A_scenario_does_not_avoid_the_issues_in_its_despite_list()
    {
        var issues = Read("""
            [{"id": "a", "link": "l", "signature": "a", "scenario": "own", "despite": ["b"]},
             {"id": "b", "link": "l", "signature": "b", "avoid": {"leaders-apart": true}},
             {"id": "c", "link": "l", "signature": "c", "avoid": {"leaders-apart": true}}]
            """);

        Assert.That(KnownCauses.Avoidances(issues, "node", "own").Select(avoided => avoided.Issue), Is.EqualTo(["c"]));
        Assert.That(KnownCauses.Avoidances(issues, "node", "other").Select(avoided => avoided.Issue), Is.EqualTo(["b", "c"]));
        Assert.That(
            () => Read("""[{"id": "a", "link": "l", "signature": "a", "despite": ["x"]}]"""),
            Throws.TypeOf<MalformedInputException>().With.Message.Contains("unknown issue x"));
    }

    [TestCase("is in clear, though",
        "the row of r1 on n1 is in cleartext, although it was written at index 9, after the storage cutover (5)")]
    [TestCase("^n2 ended by itself at .* s: exit 1", "n2 exited unexpectedly at 3.7 s: exit 1: halt")]
    [TestCase(
        "stands in clear in the store of n2, which is sealed since",
        "a value of key q1, written in phase1, is in cleartext in the store of n2, which must be encrypted since phase1")]
    public void A_message_in_the_words_of_an_earlier_release_still_matches(string pattern, string message)
    {
        var issue = new KnownIssue("k1", "") { Message = pattern };

        Assert.That(issue.Explains(new Cause("any", "", new Finding("any", message), 1)), Is.True);
        Assert.That(issue.Explains(new Cause("any", "", new Finding("any", "n2 has no sidecar"), 1)), Is.False);
    }

    [TestCase("""{"kind": "findings"}""", "signature")]
    [TestCase("""{"kind": "failures", "error": ".*"}""", "matches every text")]
    [TestCase("""{"kind": "missing-keys", "when": {"event": "start", "name": ["wiped"]}}""", "wiped-sidecar")]
    [TestCase("""{"kind": "everything"}""", "kind")]
    [TestCase("""{"error": "x"}""", "kind")]
    public void An_explanation_without_bounds_or_with_a_wrong_name_is_rejected(string explanation, string reason) =>
        Assert.That(
            () => Read($$"""[{"id": "k1", "link": "", "explains": [{{explanation}}]}]"""),
            Throws.TypeOf<MalformedInputException>().With.Message.Contains(reason));

    [Test]
    public void A_draft_is_a_valid_file_that_covers_its_cause()
    {
        var cause = new Cause("node-died", "a \"crash\"", new Finding("died", ""), 1)
        {
            Signature = "node-down: panic: a <b>",
            Consequences = ["cleartext"],
            InFlight = ["read k"],
        };
        var dropped = RunEvent.Of(0, RunEventKind.Note, RequestDropped.Note, [], new RequestDropped("SCAN"));

        var entry = KnownIssueDraft.Create([new(cause, [dropped])], "own", _ => DraftBounds.Narrow);

        var issues = Read($"[{entry}]");

        var named = KnownCauses.Name([cause], issues, []).Single();
        Assert.That((named.Known is not null, named.NotAccepted.Length), Is.EqualTo((true, 0)));
        Assert.That((issues[0].Scenario, issues[0].Avoid!.Commands.Single()), Is.EqualTo(("own", "SCAN")));
    }

    [TestCase("\"scenario\": \"stale-leadr\"", "stale-leader")]
    [TestCase(""" "avoid": {"faults": [{"fault": "kil"}]}""", "fault kil is unknown")]
    [TestCase(""" "avoid": {"faults": [{"fault": "all", "from": "boot"}]}""", "unknown step boot")]
    public void Unknown_names_are_rejected(string field, string reason)
    {
        var issues = Read($$"""[{"id": "a", "link": "b", "signature": "c", {{field}} }]""");

        Assert.That(
            () => KnownIssueValidator.CheckNames(issues, "file", ["stale-leader"], []),
            Throws.TypeOf<MalformedInputException>().With.Message.Contains(reason));
    }

    [TestCase("null", "not a list of known issues")]
    [TestCase("[null]", "not null")]
    [TestCase("""[{"id": "a", "link": "", "message": ""}]""", "would match every cause")]
    [TestCase("""[{"id": "a", "link": "b", "message": ".+"}]""", "would match every cause")]
    [TestCase("""[{"id": "a", "link": "b", "signature": []}]""", "would match every cause")]
    [TestCase("""[{"id": "a", "link": "b", "signature": [""]}]""", "empty signature")]
    [TestCase("""[{"id": "a", "link": "b", "signature": 7}]""", "a string or a list")]
    [TestCase("""[{"id": "a", "link": "b", "signature": "c", "nodes": [""]}]""", "empty signature, consequence or node")]
    [TestCase("""[{"id": "a", "link": "b", "mechanism": "nonce-resued"}]""", "nonce-reused")]
    [TestCase("""[{"id": "a", "link": "b", "signature": "c", "consequences": ["lost"]}]""", "write-lost")]
    [TestCase("", "it is empty")]
    [TestCase("""[{"id": "a"}]""", "link")]
    [TestCase("""[{"id": "a", "link": "b"}]""", "would match every cause")]
    [TestCase("""[{"id": "a", "link": "b", "mechanism": "c", "nodez": []}]""", "nodez")]
    [TestCase("""[{"id": "a", "link": "b", "message": "("}]""", "cannot be used")]
    [TestCase("""[{"id": "a", "link": "b", "message": "(?=x)"}]""", "cannot be used")]
    [TestCase("""[{"id": "a", "link": "b", "message": "c"}, {"id": "a", "link": "b", "message": "d"}]""", "twice")]
    public void A_malformed_issue_file_is_rejected_with_the_reason(string text, string reason) =>
        Assert.That(() => Read(text), Throws.TypeOf<MalformedInputException>().With.Message.Contains(reason));

    private ImmutableArray<KnownIssue> Read(string text)
    {
        File.WriteAllText(_folder.At("known-issues.json"), text);
        return KnownIssueFile.Read(_folder.At("known-issues.json"));
    }
}
