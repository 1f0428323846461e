using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

/// <summary>The replies to GetCapability are those of elastickv, and of a careful and a bad fix of U-55.</summary>
[TestFixture]
internal sealed class CorrectedRepliesTests
{
    private const string Yes = "capable: True", No = "capable: False";

    private const string Capable = """{"body":{"encryption_capable":true,"full_node_id":626980046172116160}}""";
    private const string Incapable = """{"body":{"full_node_id":626980046172116160}}""", Empty = """{"body":{}}""";

    private const string Table = """
        protocol admin
        section flags
        first START 1 1
        first RESTART without encryption-enabled
        first EncryptionAdmin.GetCapability {}
        first RESTART without encryptionSidecarPath
        first EncryptionAdmin.GetCapability {}
        first RESTART
        first EncryptionAdmin.GetCapability {}
        """;

    [TestCase("U-55", Incapable, Empty, Capable, ExpectedResult = "fixes U-55")]
    [TestCase("U-55", Empty, Capable, Capable, ExpectedResult = "U-55 is back, fixes U-55")]
    [TestCase("U-55", Incapable, Empty, Incapable, ExpectedResult = "review, fixes U-55")]
    [TestCase("U-68", Incapable, Empty, Capable, ExpectedResult = "review")]
    public async Task<string> A_fix_may_change_only_the_replies_that_its_entry_names(
        string id, string disabled, string withoutPath, string usual)
    {
        var (reader, time, all) = (new TableReader(), new FakeTimeProvider(), KnownIssueFile.ShippedIssues);
        reader.Add("table", Table);
        var pair = new TwinPair(new Node(Capable, Empty, Capable), new Node(disabled, withoutPath, usual), time);
        var judge = new DifferenceJudge { Listed = all, Known = all.RemoveAll(issue => issue.Id == id) };

        var report = await new AdminComparison(pair, reader.Tables[0], time) { Judge = judge }
            .RunAsync(new("old", "new", 1), TimeSpan.Zero, CancellationToken.None);

        return string.Join(", ", report.Differences.Select(report.Label));
    }

    [TestCase("U-68", "lone, bootstrap, restart", "epoch 0", "epoch 1", ExpectedResult = true)]
    [TestCase("U-68", "lone, bootstrap, restart", "epoch 1", "epoch 2", ExpectedResult = false)]
    [TestCase("U-68", "lone, bootstrap", "epoch 0", "epoch 1", ExpectedResult = false)]
    [TestCase("U-55", "lone, stop, sidecar no-folder, start disabled", Yes, No, ExpectedResult = true)]
    [TestCase("U-55", "lone, write, stop, start rotating disabled no-kek", Yes, No, ExpectedResult = true)]
    [TestCase("U-55", "lone, bootstrap, delete sidecar without enabled", Yes, No, ExpectedResult = true)]
    [TestCase("U-55", "lone, stop, start disabled", No, Yes, ExpectedResult = false)]
    [TestCase("U-55", "lone, stop, start disabled, start", Yes, No, ExpectedResult = false)]
    [TestCase("U-55", "lone, stop, sidecar no-folder, start", Yes, No, ExpectedResult = false)]
    public bool A_fix_corrects_what_a_life_reports(string id, string life, string old, string now)
    {
        var bugs = new LifeBugs([], [KnownIssueFile.ShippedIssues.Single(issue => issue.Id == id)]);

        return StepComparison.List(new(Life.Parse(life), Report(old), Report(now)), keysBefore: null, [], bugs)
            .TrueForAll(change => change.Fixes == id);

        static LifeOutcome Report(string fact) => new LifeOutcome().Add(LifeOutcome.Report, $"GetCapability: {fact}");
    }

    [TestCase("""{"request": "GET", "old": "1", "new": ".*"}""")]
    [TestCase("""{"request": "(", "old": "1", "new": "2"}""")]
    [TestCase("""{"old": "1", "new": "2"}""")]
    [TestCase("null")]
    public void A_wrong_entry_is_refused(string reply) => Assert.That(
        () => KnownIssueValidator.CheckFields(
            KnownIssueFile.Parse($$"""{"id": "a", "link": "", "signature": "b", "corrects": [{{reply}}]}""", "list"),
            "list"),
        Throws.TypeOf<MalformedInputException>());

    private sealed class Node(string disabled, string withoutPath, string usual) : ITwin
    {
        public Task DiscardAsync() => Task.CompletedTask;

        public Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
        {
            var (flags, replies) = ("", new List<Reply>());
            foreach (var request in sequence.Requests)
            {
                flags = request.Operation == "RESTART" ? request.Arguments : flags;
                var text = flags switch { "" => usual, "without encryption-enabled" => disabled, _ => withoutPath };
                var reply = request.Arguments == "{}" ? JsonNode.Parse(text) : "done";
                replies.Add(new(request, reply, reply));
            }

            return Task.FromResult(replies);
        }
    }
}
