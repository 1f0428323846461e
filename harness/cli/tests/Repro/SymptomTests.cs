using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

/// <summary>Gives the shipped reproductions the answers of elastickv 1b8cafce2, and similar ones.</summary>
[TestFixture]
internal sealed class SymptomTests
{
    private const string There = "still there", Other = "another failure", Missed = "did not show", Gone = "gone";
    private const string Stops = "violations=stops: ", PeerStops = "violations=peer-stops: ";
    private const string Rollback = "sidecar local_epoch <= registry last_seen_local_epoch after raft replay";
    private const string Incomplete = "received snapshot encryption publication is incomplete";

    private static readonly ReproFiles Files =
        new(KnownIssueChoice.Nothing with { Sources = [KnownIssueFile.Shipped] });

    [TestCase("U-05", Stops + Rollback, ExpectedResult = There)]
    [TestCase("U-05", Stops + "permission denied", ExpectedResult = Other)]
    [TestCase("U-05", "violations=cleartext-in-store", ExpectedResult = Other)]
    [TestCase("U-06", Stops + "writer-registry has no row for full_node_id dek_id", ExpectedResult = There)]
    [TestCase("U-06", Stops + Rollback, ExpectedResult = Other)]
    [TestCase("U-09", "violations=not-serving", ExpectedResult = There)]
    [TestCase("U-10", PeerStops + "apply bootstrap: cluster already bootstrapped with", ExpectedResult = There)]
    [TestCase("U-11", Stops + "raft envelope decrypt: unknown key_id", ExpectedResult = There)]
    [TestCase("U-13", "status=exits: bootstrap requires WithKEK: KEK not configured on", ExpectedResult = There)]
    [TestCase("U-13", "reply=accepted", ExpectedResult = There)]
    [TestCase("U-13", "reply=FailedPrecondition: n2 has no KEK", ExpectedResult = Gone)]
    [TestCase("U-16", "status=exits: " + Incomplete + "|leftovers=key 1: epoch 1", ExpectedResult = There)]
    [TestCase("U-18", Stops + "decrypt value: unknown key_id", ExpectedResult = There)]
    [TestCase("U-24", "violations=lost-set", ExpectedResult = There)]
    [TestCase("U-38", PeerStops + "rotation DEK material: DEK material must not be reused", ExpectedResult = There)]
    [TestCase("U-38", Stops + "rotation DEK material: DEK material must not be reused", ExpectedResult = There)]
    [TestCase("U-40", "status=runs", ExpectedResult = There)]
    [TestCase("U-42", "violations=not-serving", ExpectedResult = There)]
    [TestCase("U-55", "violations=cleartext-in-store", ExpectedResult = There)]
    [TestCase("U-56", "status=exits: kek-unwrap rotation DEK: wrapped DEK is bytes want", ExpectedResult = There)]
    [TestCase("U-56", "status=exits: no space left on device", ExpectedResult = Other)]
    [TestCase("U-58", "reply=accepted", ExpectedResult = There)]
    [TestCase("U-118", "violations=storage-nonce-reused", ExpectedResult = There)]
    [TestCase("U-124", PeerStops + "apply registration: writer-registry local_epoch rollback", ExpectedResult = There)]
    [TestCase("U-128", "status=exits: active DEK has reached local_epoch saturation", ExpectedResult = There)]
    [TestCase("U-129", Stops + "local_epoch is not ahead of registry last_seen", ExpectedResult = There)]
    [TestCase("U-130", "writes=SET fails: operation outcome unknown", ExpectedResult = There)]
    [TestCase("U-131", Stops + Rollback, ExpectedResult = There)]
    [TestCase("U-132", "violations=cleartext-entry", ExpectedResult = There)]
    [TestCase("U-57", "status=exits: " + Incomplete, ExpectedResult = Gone)]
    [TestCase("U-127", "status=exits: " + Incomplete, ExpectedResult = Gone)]
    [TestCase("U-127", "status=runs", ExpectedResult = There)]
    public string A_life_shows_only_the_violation_of_its_bug(string id, string last) => Name(Live(id, last).Result);

    [Test]
    public void A_refusal_that_makes_a_bug_count_as_gone_is_named() => Assert.That(
        Live("U-40", "status=exits: " + Incomplete).Round.Refusals,
        Is.EqualTo([$"step 7, start, was refused: {Incomplete}"]));

    [TestCase("reply=FailedPrecondition: no such writer", ExpectedResult = Missed)]
    [TestCase("reply=accepted", ExpectedResult = Other)]
    public string A_call_proves_nothing_once_its_set_up_was_refused(string call) =>
        Name(Live("U-58", "reply=FailedPrecondition: the member does not answer", call).Result);

    [Test]
    public void A_violation_that_no_row_checks_is_kept_also_for_a_fixed_bug()
    {
        var result = Live("U-57", "violations=key-on-disk", "status=exits: " + Incomplete).Result;

        Assert.That((Name(result), result.Life?.Violation), Is.EqualTo((Other, "key-on-disk")));
        Assert.That(result.IsUntested(Find("U-57")), Is.False);
    }

    /// <param name="text">The beginning of the row, as the file has it.</param>
    [TestCase("U-01", "SCAN 0 MATCH", "['17',['other']]", ExpectedResult = Other)]
    [TestCase("U-12", "RESTART", "'done'", ExpectedResult = There)]
    [TestCase("U-12", "RESTART", "{'error':{'Code':'NotSent'}}", ExpectedResult = Missed)]
    [TestCase("U-15", "RESTART", "'done'", ExpectedResult = There)]
    [TestCase("U-20", "GET k", "null", ExpectedResult = There)]
    [TestCase("U-20", "GET k", "'w'", ExpectedResult = Other)]
    [TestCase("U-20", "HLEN", "2", ExpectedResult = Other)]
    [TestCase("U-23", "SETEX", "{'error':'ERR operation outcome unknown'}", ExpectedResult = There)]
    [TestCase("U-35", "EVAL \"redis.call('XLEN'", "'1-1'", ExpectedResult = There)]
    [TestCase("U-68", "EncryptionAdmin.GetCapability", "{'body':{}}", ExpectedResult = There)]
    [TestCase("U-77", "TransactionalKV.Get", "{'body':{}}", ExpectedResult = There)]
    [TestCase("U-77", "TransactionalKV.Get", "{'error':{'Code':'Unknown'}}", ExpectedResult = There)]
    [TestCase("U-95", "XLEN", "0", ExpectedResult = There)]
    [TestCase("U-96", "HLEN", "1", ExpectedResult = There)]
    [TestCase("U-152", "XREAD", "{'error':'ERR read fence unavailable'}", ExpectedResult = There)]
    [TestCase("U-152", "XREAD", "{'error':'BUSY'}", ExpectedResult = Missed)]
    [TestCase("C-01", "EXISTS l", "1", ExpectedResult = There)]
    [TestCase("C-03", "HINCRBY", "-9223372036854775808", ExpectedResult = There)]
    [TestCase("L-03", "SET", "{'error':'cross-group snapshot requires readWatermarkAdvance'}", ExpectedResult = There)]
    public string A_reply_shows_only_the_bug_that_names_it(string id, string text, string reply) =>
        Name(Answer(Find(id), text, JsonNode.Parse(reply.Replace('\'', '"')), exit: null));

    [TestCase("U-75", "LEAD", "restore: invalid MemComparable snapshot key of length 9", ExpectedResult = There)]
    [TestCase("U-80", "RaftAdmin", "panic: removed all voters", ExpectedResult = There)]
    [TestCase("U-97", "EVAL", "panic: runtime error: makeslice: cap out of range", ExpectedResult = There)]
    [TestCase("U-97", "ZPOPMIN", "panic: runtime error: index out of range", ExpectedResult = Other)]
    [TestCase("U-142", "SLEEP", "rotation DEK material: DEK material must not be reused", ExpectedResult = There)]
    [TestCase("U-148", "SLEEP", "decrypt value: unknown key_id", ExpectedResult = There)]
    [TestCase("U-112", "GetItem", "panic: nil pointer dereference", ExpectedResult = Other)]
    public string An_exit_shows_only_the_bug_that_names_it(string id, string text, string error) =>
        Name(Answer(Find(id), text, null, NodeError.Of(error)));

    [Test]
    public void A_plain_file_fails_for_any_wrong_reply_or_exit([Values] bool exits)
    {
        var file = RequestFile.Parse("GET k => 1 not 2", "own.txt");
        var round = new RequestRound(file, "x", PlainReproductions.Create("own.txt"), otherBugs: null, []);

        var result = round.Add(Reply(file.Rows[0], 3), default, exits ? NodeError.Of("panic") : null, default, default);

        Assert.That((result!.Verdict, result.ShowsBug), Is.EqualTo((Verdict.Invalid, true)));
    }

    [TestCase("GET k => 1", "{'error':'ERR encrypted value failed integrity check'}", true)]
    [TestCase("GET k => {'error':''}", "{'error':'ERR decrypt value: unknown key_id'}", true)]
    [TestCase("EXEC => [1,1]", "[1,{'error':'ERR decrypt value: unknown key_id'}]", true)]
    [TestCase("GET k => {'error':'integrity check'}", "{'error':'ERR encrypted value failed integrity check'}", false)]
    [TestCase("DECRYPT k => 1", "{'error':'ERR unknown command DECRYPT'}", false)]
    [TestCase("GET k => 1", "{'error':'NOTLEADER leader not found'}", false)]
    public void A_failed_decryption_fails_a_round_unless_its_row_names_it(string row, string reply, bool fails)
    {
        var file = RequestFile.Parse(row.Replace('\'', '"'), "own.txt");

        var result = Begin(Find("U-01"), file)
            .Add(Reply(file.Rows[0], JsonNode.Parse(reply.Replace('\'', '"'))), default, null, default, default);

        Assert.That(result is { Verdict: Verdict.Invalid, IsOtherFailure: true }, Is.EqualTo(fails));
    }

    [Test]
    public void Another_failure_fails_a_regression_test_and_outlasts_a_later_pass()
    {
        var other = Answer(Find("U-01"), "KEYS", new JsonArray(), exit: null);

        Assert.That((other.Verdict, other.Status), Is.EqualTo((Verdict.Invalid, "fail")));
        Assert.That(other.Details, Has.One.EqualTo("  actual:   []"));
        Assert.That(other.Then(ReproResult.Gone("passed", [])), Is.SameAs(other));
        Assert.That(other.Then(new(Verdict.Invalid, "it showed")).Details, Has.One.Contains(other.Reason));
    }

    [Test]
    public void Whatever_is_avoided_has_a_reproduction_that_takes_seconds() => Assert.That(
        from issue in Files.Issues
        where issue.Avoid is not null
        where !Files.Issues.Any(one => TrialOrder.StandsFor(one, issue) && Files.FindRequests(one) is { Rounds: <= 10 })
        select issue.Id,
        Is.Empty);

    private static KnownIssue Find(string id) => Files.Issues.Single(issue => issue.Id == id);

    private static string Name(ReproResult result) => result.IsOtherFailure ? Other : result.Status;

    private static RowReply Reply(RequestRow row, JsonNode? reply) =>
        new(row, row.Sides.ConvertAll(side => side.ConvertAll(one => new Reply(one, reply, null))));

    private static RequestRound Begin(KnownIssue issue, RequestFile file) =>
        new(file, "x", issue, new HashSet<string>(StringComparer.Ordinal), []);

    private static ReproResult Answer(KnownIssue issue, string text, JsonNode? reply, NodeError? exit)
    {
        var file = Files.FindRequests(issue)!;
        var row = file.Rows.First(one => one.Text.StartsWith(text, StringComparison.Ordinal));
        return Begin(issue, file).Add(Reply(row, reply), default, exit, default, default)!;
    }

    /// <param name="ends">The facts of the last steps, each as FIELD=TEXT. The earlier steps pass.</param>
    private static (ReproResult Result, RequestRound Round) Live(string id, params string[] ends)
    {
        var file = Files.FindRequests(Find(id))!;
        var (round, life) = (Begin(Find(id), file), default(Life));
        foreach (var (at, row) in file.Rows.Index())
        {
            life = AdminRow.Continue(life, row.Sides[0][0]);
            var outcome = new LifeOutcome();
            var facts = ends.ElementAtOrDefault(at - file.Rows.Count + ends.Length) ?? "status=runs";
            foreach (var fact in facts.Split('|').Select(one => one.Split('=', 2)))
                outcome.Add(fact[0], fact[1]);
            if (facts.StartsWith(Stops, StringComparison.Ordinal))
                outcome.Add(LifeOutcome.Status, LifeOutcome.Exits + facts[Stops.Length..]);
            var reply = outcome.ToJson();
            reply[LifeSyntax.Refused] = outcome.IsRefused;
            if (round.Add(Reply(row, reply), (life, outcome), exit: null, default, default) is { } result)
                return (result, round);
        }

        return (round.Conclude(), round);
    }
}
