using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

[TestFixture]
internal sealed class CuredRepliesTests
{
    [TestCase("right", "right", ExpectedResult = "X-1")]
    [TestCase("right", "other", ExpectedResult = null)]
    [TestCase("wrong", "right", ExpectedResult = null)]
    public async Task<string?> A_cured_bug_of_groups_explains_the_replies_that_one_group_gives(string own, string reply)
    {
        var file = RequestFile.Parse("groups 2\nINFO own => \"right\" not \"wrong\"", "x");
        var judge = new DifferenceJudge { Listed = [new("X-1", "")], FindRequests = _ => file };
        var pair = new TwinPair(Create("wrong", "wrong"), Create(own, reply), new FakeTimeProvider());
        var sequence = new RequestSequence(file.Rows[0].Table, [new("ROLE", "")]) { Route = Route.TwoGroups };

        var suspect = new Suspect(await pair.SendAsync(sequence, default), 0);

        return (await new FixFinder(pair, judge, isReversed: false).AskAsync(suspect, default)).Fixes;

        static Node Create(string own, string other) =>
            new((route, row, _) => route.Groups == 1 ? "right" : row.Operation == "INFO" ? own : other);
    }

    /// <param name="clusters">How many of the candidate's clusters change their reply once they are used.</param>
    [TestCase(int.MaxValue, ExpectedResult = Verdict.Invalid)]
    [TestCase(1, ExpectedResult = Verdict.Unknown)]
    public async Task<Verdict> A_difference_of_used_clusters_is_decided_on_other_used_ones(int clusters)
    {
        var (reader, time) = (new TableReader(), new FakeTimeProvider());
        reader.Add("table", "protocol redis\nsection a\nfirst ECHO a\nsection b\nfirst INFO", isShipped: true);
        var (baseline, candidate) = (new Node(Answer), default(Node)!);
        candidate = new((route, row, isUsed) =>
            isUsed && row.Operation == "INFO" && candidate.Discarded < clusters ? "worn" : Answer(route, row, isUsed));

        var report = await new TwinComparison(new TwinPair(baseline, candidate, time), reader.Tables, time)
            .RunAsync(new("base", "candidate", 1), TimeSpan.Zero, default);

        var approved = new ApprovedChanges("file", new ApprovedChanges("file", "").Update(report, addsLooser: false));
        Assert.That(approved.ApplyTo(report).Verdict == Verdict.Valid, Is.EqualTo(clusters > 1));
        return report.Verdict;

        static string Answer(Route route, Request row, bool isUsed) => row.Operation == "ECHO" ? "needle" : "";
    }

    /// <summary>A node that counts as used once it has had an <c>ECHO</c>.</summary>
    private sealed class Node(Func<Route, Request, bool, string> answer) : ITwin
    {
        private bool _isUsed;

        public int Discarded { get; private set; }

        public Task DiscardAsync()
        {
            (_isUsed, Discarded) = (false, Discarded + 1);
            return Task.CompletedTask;
        }

        public Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
        {
            _isUsed |= sequence.Requests.Any(row => row.Operation == "ECHO");
            return Task.FromResult(sequence.Requests.Select(Answer).ToList());

            Reply Answer(Request row)
            {
                JsonNode reply = answer(sequence.Route, row, _isUsed);
                return new(row, reply, reply);
            }
        }
    }
}
