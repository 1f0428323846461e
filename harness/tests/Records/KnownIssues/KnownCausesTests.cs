using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Tests.Records.KnownIssues;

[TestFixture]
internal sealed class KnownCausesTests
{
    private static readonly KnownIssue Twice = new("EK-1", "https://example.org/1") { Mechanism = "write-twice", After = "^reset" };
    private static readonly Cause AfterReset = new("write-twice", "a write took effect twice", new Finding("value-twice", "r7 has 12 twice"), 3) { After = "reset n1 (since 3.0 s)" };
    private static readonly Cause AfterKill = AfterReset with { After = "kill n2 (since 3.0 s)" };
    private static readonly Cause Lost = new("write-lost", "an acknowledged write is lost", new Finding("lost-write", "r2 lacks 8"), 1);

    [Test]
    public void A_known_cause_is_named_and_hides_no_other() =>
        Assert.That(Name(Twice, AfterReset, AfterKill, Lost).Select(cause => cause.Known), Is.EqualTo(["EK-1 https://example.org/1", null, null]));

    [TestCase("r7 has \\d+ twice", true)]
    [TestCase("r8", false)]
    public void The_message_pattern_must_match_for_a_cause_to_be_known(string message, bool isKnown) =>
        Assert.That(Name(Twice with { Message = message }, AfterReset)[0].Known is not null, Is.EqualTo(isKnown));

    [TestCase("elastickv:1.4", true)]
    [TestCase("elastickv:1.5", false)]
    public void The_nodes_filter_must_match_for_a_cause_to_be_known(string node, bool isKnown) =>
        Assert.That(Name(Twice with { Nodes = [node] }, AfterReset)[0].Known is not null, Is.EqualTo(isKnown));

    [Test]
    public void A_run_is_accepted_only_if_all_its_causes_are_known()
    {
        Assert.Multiple(() =>
        {
            Assert.That(Accept([AfterReset], Verdict.Invalid, Verdict.Valid), Is.EqualTo(Verdict.Valid));
            Assert.That(Accept([AfterReset], Verdict.Invalid, Verdict.Unknown), Is.EqualTo(Verdict.Unknown));
            Assert.That(Accept([AfterReset, Lost], Verdict.Invalid, Verdict.Valid), Is.EqualTo(Verdict.Invalid));
            Assert.That(Accept([], Verdict.Invalid), Is.EqualTo(Verdict.Invalid));
            Assert.That(Accept([], Verdict.Valid), Is.EqualTo(Verdict.Valid));
        });
    }

    [TestCase("write-twice", true)]
    [TestCase("write-twice: queues", false)]
    [TestCase(null, false)]
    public void A_signature_must_be_equal(string? signature, bool isKnown) =>
        Assert.That(
            Name(Twice with { Signature = ["write-twice"] }, AfterReset with { Signature = signature })[0].Known
                is not null,
            Is.EqualTo(isKnown));

    [Test]
    public void Findings_of_another_kind_are_accepted_only_if_the_issue_lists_them()
    {
        var cause = AfterReset with { Consequences = ["stale-read", "write-lost"] };

        Assert.That(Accept([cause], Verdict.Invalid), Is.EqualTo(Verdict.Invalid));
        Assert.That(Name(Twice with { Consequences = ["stale-read"] }, cause)[0].NotAccepted, Is.EqualTo(["write-lost"]));
        Assert.That(Name(Twice with { Consequences = cause.Consequences }, cause)[0].NotAccepted, Is.Empty);
    }

    [Test]
    public void An_inconclusive_finding_beside_a_known_violation_is_not_accepted_with_it()
    {
        var result = new CheckResult(
            "c",
            Verdict.Invalid,
            [AfterReset.First, new("part-missing", "") { IsDoubt = true }],
            ImmutableSortedDictionary<string, long>.Empty);

        Assert.That(KnownCauses.Accept(new RunVerdict([result]) { Causes = Name(Twice, AfterReset) }), Is.EqualTo(Verdict.Unknown));
    }

    [TestCase("d9a031d", true)]
    [TestCase("sha256:ab", true)]
    [TestCase("--image", true)]
    [TestCase("--node-binary", false)]
    public void The_nodes_filter_reads_the_subject_of_the_run(string part, bool isExpected)
    {
        var subject = new RunSubject(RunSubject.DockerDriver, "elastickv:1.4")
        {
            IsNamed = true,
            Commit = "d9a031d0",
            Digest = "sha256:abcd"
        };

        var expected = KnownCauses.Expected(
            [Twice with { Nodes = [part] }],
            [RunEvent.Of(0, RunEventKind.Note, RunNote.Node, [], subject)]);

        Assert.That(expected.IsEmpty, Is.EqualTo(!isExpected));
    }

    private static ImmutableArray<Cause> Name(KnownIssue issue, params ImmutableArray<Cause> causes) =>
        KnownCauses.Name(causes, [issue], [new RunEvent(0, RunEventKind.Note, RunNote.Node, [], "some/elastickv:1.4")]);

    private static Verdict Accept(ImmutableArray<Cause> causes, params Verdict[] answers) =>
        KnownCauses.Accept(new RunVerdict([.. answers.Select(answer => new CheckResult("c", answer, [], ImmutableSortedDictionary<string, long>.Empty))]) { Causes = Name(Twice, causes) });
}
