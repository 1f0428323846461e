using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Tests.Lives;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

/// <summary>An approval of an admin call's field covers any test's values, and nothing else.</summary>
[TestFixture]
internal sealed class FieldApprovalTests
{
    private const string State = "EncryptionAdmin.GetSidecarState", Rotated = "lone, bootstrap, rotate-storage";
    private const string Active = "GetSidecarState: active: key 3 and key 2";

    private static readonly string[] AllKeys =
        [Active, .. Enumerable.Range(1, 3).Select(id => $"GetSidecarState: key {id}")];

    private static readonly string[] NewKeys = [.. AllKeys.Where(fact => fact != "GetSidecarState: key 1")];
    private static readonly RequestTable Table = ReadTable();

    [TestCase(State, """{"wrapped_deks_by_id":"1 2 3 4"}""", """{"wrapped_deks_by_id":"3 4"}""", ExpectedResult = true)]
    [TestCase(State, """{"wrapped_deks_by_id":"1 2"}""", """{"wrapped_deks_by_id":"2 7"}""", ExpectedResult = false)]
    [TestCase(State, """{"wrapped_deks_by_id":"1 2"}""", "{}", ExpectedResult = false)]
    [TestCase(State, """{"active_raft_id":4}""", """{"active_raft_id":2}""", ExpectedResult = false)]
    [TestCase(State, """{"wrapped_deks_by_id":"1 2"}""", "error: gone", ExpectedResult = false)]
    [TestCase(State, "error: not leader", """{"wrapped_deks_by_id":"1"}""", ExpectedResult = false)]
    [TestCase("EncryptionAdmin.ResyncSidecar", """{"wrapped_deks_by_id":"1 2"}""", """{"wrapped_deks_by_id":"2"}""",
        ExpectedResult = false)]
    public bool An_approval_from_a_life_or_a_call_covers_only_that_change_of_that_field(
        string call, string old, string now)
    {
        var ofCall = Approve(Report(DescribeKeys("1 2 3 9", "3 9")));
        var ofLife = Approve(Judge(Rotated, AllKeys, NewKeys, ""));
        var covers = Covers(ofCall, Describe(call, old, now));

        Assert.That(Covers(ofLife, Describe(call, old, now)), Is.EqualTo(covers));
        Assert.That(ofCall + ofLife, Does.Not.Contain("3 9"));
        return covers;
    }

    [TestCase(LifeOutcome.Report, "GetSidecarState: key 1", null, ExpectedResult = true)]
    [TestCase(LifeOutcome.Report, "GetSidecarState: key 3", null, ExpectedResult = false)]
    [TestCase(LifeOutcome.Report, "GetSidecarState: key 1", "GetSidecarState: key 1, unlike the sidecar's",
        ExpectedResult = false)]
    [TestCase(LifeOutcome.Keys, "GetSidecarState: key 1", "version 9", ExpectedResult = false)]
    [TestCase(LifeOutcome.Violations, "GetSidecarState: key 1", LifeViolations.LostSet, ExpectedResult = false)]
    [TestCase(LifeOutcome.Status, "GetSidecarState: key 1", "exits: panic: no key", ExpectedResult = false)]
    public bool In_a_life_it_covers_any_step_but_no_other_loss(string field, string lost, string? gained)
    {
        var approved = Approve(Report(DescribeKeys("1 2 3 9", "3 9")));
        string[] left = [.. AllKeys.Where(fact => fact != lost)];

        var report = Judge("lone, restart rotating", AllKeys, left, approved, (field, gained));

        return !report.Differences.Any(report.Fails);
    }

    [Test]
    public void A_line_that_names_values_covers_only_those()
    {
        var reply = DescribeKeys("1 2 3 9", "3 9");
        var ofCall = $"{reply.Line! with { Items = reply.Items, Requests = null }}";
        var ofLife = $"{ApprovalLine.Create(
            Direction.Changed, "rotate-storage", ["report loses \"GetSidecarState: key N\""], Rotated, AllKeys[1])}";

        var same = Judge(Rotated, AllKeys, NewKeys, ofLife);
        var other = Judge("lone, restart", AllKeys, NewKeys, ofLife);

        Assert.That((Covers(ofCall, reply), Covers(ofCall, DescribeKeys("1 2 3 4", "3 4"))), Is.EqualTo((true, false)));
        Assert.That((same.Differences.Any(same.Fails), other.Differences.Any(other.Fails)), Is.EqualTo((false, true)));
    }

    [TestCase("key_id 5 is used", "key_id 8 is used", ExpectedResult = true)]
    [TestCase("key_id 1 is unknown", "key_id 3 is unknown", ExpectedResult = false)]
    [TestCase("key_id 1 is used", "key_id 3 is unknown", ExpectedResult = false)]
    public bool Another_number_in_an_error_is_approved_for_that_error_only(string old, string now) => Covers(
        Approve(Report(Describe(State, "error: key_id 1 is used", "error: key_id 3 is used"))),
        Describe(State, $"error: {old}", $"error: {now}"));

    [Test]
    public void The_values_of_a_data_call_stay_in_its_approval() => Assert.That(
        Covers(
            Approve(Report(Describe("RawKV.RawGet", """{"value":"1"}""", """{"value":"2"}"""))),
            Describe("RawKV.RawGet", """{"value":"1"}""", """{"value":"3"}""")),
        Is.False);

    [TestCase("1 2 3 9", "3 9", ExpectedResult = true)]
    [TestCase("3 9", "9", ExpectedResult = false)]
    [TestCase("1 2 3 9", "9", ExpectedResult = false)]
    public async Task<bool> It_ends_when_either_build_answers_its_example_differently(string old, string now)
    {
        var text = Approve(Report(DescribeKeys("1 2 3 9", "3 9")));
        var approved = new ApprovedChanges("file", text);
        var (examples, lives) = (new ApprovedExamples(approved.Lines), Judge(Rotated, AllKeys, NewKeys, text));
        var pair = new TwinPair(new Node(old), new Node(now), TimeProvider.System);

        await examples.SendAsync(pair, [Table], CancellationToken.None);
        var report = approved.ApplyTo(examples.AddTo(lives.Merge(Report(DescribeKeys(old, now)))));

        Assert.That(report.Differences, Has.Length.EqualTo(2));
        return report.Differences.Select(one => one.IsApproved).Distinct().Single();
    }

    private static bool Covers(string text, TwinDifference difference) => new ApprovedChanges("file", text) is var all
        && all.Covers(difference, all.Lines.Select(line => line.Key));

    private static string Approve(TwinReport report) =>
        new ApprovedChanges("file", "").Update(report, addsLooser: true);

    private static TwinReport Report(TwinDifference difference) =>
        new("base", "candidate", 1) { Differences = [difference] };

    private static TwinReport Judge(
        string life, string[] old, string[] now, string approved, (string Field, string? Fact) more = default)
    {
        var (steps, candidate) = (Life.Parse(life), new LifeOutcome().Add(LifeOutcome.Report, now));
        if (more.Fact is not null)
            candidate.Add(more.Field!, more.Fact);
        var trial = new LifeTrial(
            steps, Run(new LifeOutcome().Add(LifeOutcome.Report, old)), Run(candidate), TrialKind.Replay);
        return RecordedTrials.Judge(Enumerable.Repeat(trial, 8), new([], []), approved);

        LifeOutcome Run(LifeOutcome side) =>
            side.Add(LifeOutcome.Status, side.HasExit ? [] : [LifeOutcome.Runs]).Complete(steps);
    }

    private static string ListKeys(string ids) => $$"""{"wrapped_deks_by_id":"{{ids}}"}""";

    private static TwinDifference DescribeKeys(string old, string now) => Describe(State, ListKeys(old), ListKeys(now));

    private static TwinDifference Describe(string call, string old, string now)
    {
        Request[] rows = [new("START", "2 1"), new(call, "{}") { Port = (2, 1) }];
        var trial = new Trial(
            new(Table, [.. rows]),
            [.. rows.Select(row => Answer(row, old))],
            [.. rows.Select(row => Answer(row, now))]);
        return new DifferenceJudge().Describe(new(trial, 1), again: null);
    }

    private static Reply Answer(Request row, string text)
    {
        JsonNode json = row.Port.Node != 2 ? "done"
            : text.Split("error: ") is ["", var error] ? new JsonObject { [ReplyJson.Error] = error }
            : new JsonObject { [ReplyJson.Body] = JsonNode.Parse(text) };
        return new(row, json, json);
    }

    private static RequestTable ReadTable()
    {
        var reader = new TableReader();
        reader.Add("table", "protocol admin\nkeys wrapped_deks_by_id\nsection life\nfirst START 2 1\n");
        return reader.Tables[0];
    }

    private sealed class Node(string ids) : ITwin
    {
        public Task DiscardAsync() => Task.CompletedTask;

        public Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop) =>
            Task.FromResult(sequence.Requests.Select(row => Answer(row, ListKeys(ids))).ToList());
    }
}
