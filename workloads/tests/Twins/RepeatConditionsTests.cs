using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

/// <summary>A repeat under easier conditions clears only what load can explain.</summary>
[TestFixture]
internal sealed class RepeatConditionsTests
{
    private const string Table = """
        protocol redis
        section core
        first SADD ${ns} needle
        first SMEMBERS ${ns}
        section more/info
        case INFO a
        case INFO b
        case INFO c
        """;

    [TestCase(false, ExpectedResult = Verdict.Unknown)]
    [TestCase(true, ExpectedResult = Verdict.Valid)]
    public async Task<Verdict> A_difference_under_concurrency_is_unconfirmed_unless_the_base_shows_one_too(bool isShared)
    {
        var report = await CompareAsync(isShared ? Create("other") : new Node(), Create("mixed"));

        Assert.That(report.HasUnconfirmed, Is.EqualTo(!isShared));
        return report.Verdict;

        static Node Create(string text) => new() { Info = (node, row) => node.IsCrowded ? new(row, text, text) : null };
    }

    [Test]
    public async Task Replies_that_vary_on_both_sides_give_no_inconclusive_finding([Values(2, 10)] int oneIn)
    {
        var random = new SeededRandom(1);
        for (var round = 0; round < 100; round++)
            Assert.That((await CompareAsync(Create(), Create())).Doubts, Is.Empty);

        Node Create() => new() { Info = (_, row) => random.Next(oneIn) == 0 ? new(row, "x", "x") : null };
    }

    [TestCase(false, ExpectedResult = false)]
    [TestCase(true, ExpectedResult = true)]
    public async Task<bool> A_departure_from_stored_answers_is_repeated_on_the_same_contents(bool isShared)
    {
        var (path, stored) = (Path.GetTempFileName(), new StoredAnswers());
        await CompareAsync(new Node(), new Node(), stored);
        stored.TryWrite(path);
        stored = StoredAnswers.Read(path);
        File.Delete(path);

        return (await CompareAsync(isShared ? Create() : new Node(), Create(), stored)).Verdict == Verdict.Valid;

        static Node Create() => new() { Info = (node, row) => node.Held.Count == 3 ? new(row, "full", "full") : null };
    }

    [TestCase(false, ExpectedResult = Verdict.Unknown)]
    [TestCase(true, ExpectedResult = Verdict.Valid)]
    public async Task<Verdict> A_timeout_passes_only_if_the_same_node_recovers(bool recovers)
    {
        var candidate = new Node
        {
            Info = (node, row) => node.IsFirst && (node.IsCrowded || !recovers) ? Reply.CreateLost(row, "timeout") : null,
        };

        return (await CompareAsync(new Node(), candidate)).Verdict;
    }

    [TestCase("nil pointer", ExpectedResult = Verdict.Unknown)]
    [TestCase("context deadline exceeded", ExpectedResult = Verdict.Valid)]
    public async Task<Verdict> A_single_server_error_stays_unless_load_explains_it(string text)
    {
        var (count, error) = (0, new JsonObject { ["error"] = text, ["status"] = 500 });
        var candidate = new Node { Info = (_, row) => count++ == 0 ? new(row, error, error) : null };

        return (await CompareAsync(new Node(), candidate)).Verdict;
    }

    [Test]
    public async Task A_slow_comparison_still_sends_all_its_sections()
    {
        var report = await CompareAsync(new Node(), new Node(), step: TimeSpan.FromMinutes(3));

        Assert.That((report.Verdict, report.Equal, report.HasUnconfirmed), Is.EqualTo((Verdict.Valid, 5, false)));
    }

    [Test]
    public async Task Equal_errors_are_counted_by_section()
    {
        var report = await CompareAsync(Create(), Create());

        Assert.That(report.ErrorShares.Single(), Does.Contain("more/info: 3 of 3"));

        static SetStore Create() => new() { Error = name => name == "INFO" ? "ERR" : null };
    }

    private static Task<TwinReport> CompareAsync(
        ITwin baseline, ITwin candidate, StoredAnswers? stored = null, TimeSpan step = default)
    {
        var (reader, time) = (new TableReader(), new FakeTimeProvider { AutoAdvanceAmount = step });
        reader.Add("table", Table);
        return new TwinComparison(new(baseline, candidate, time) { Stored = stored }, reader.Tables, time)
            .RunAsync(new("base", "candidate", 1), TimeSpan.Zero, CancellationToken.None);
    }

    private sealed class Node : ITwin
    {
        private readonly SetStore _store = new();

        public Func<Node, Request, Reply?> Info { get; init; } = (_, _) => null;

        public bool IsCrowded { get; private set; }

        public bool IsFirst { get; private set; } = true;

        /// <summary>The different INFO requests that the current cluster has received.</summary>
        public HashSet<Request> Held { get; } = [];

        public Task DiscardAsync()
        {
            IsFirst = false;
            Held.Clear();
            return Task.CompletedTask;
        }

        public async Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
        {
            Held.UnionWith(sequence.Requests.Where(row => row.Operation == "INFO"));
            return (await _store.SendAsync(sequence, space, stop))
                .ConvertAll(reply => (reply.Sent.Operation == "INFO" ? Info(this, reply.Sent) : null) ?? reply);
        }

        public async Task<List<Reply>[]> SendTogetherAsync(
            IReadOnlyList<(RequestSequence Sequence, string Space)> batch, CancellationToken stop)
        {
            IsCrowded = true;
            var replies = await Task.WhenAll(batch.Select(one => SendAsync(one.Sequence, one.Space, stop)));
            IsCrowded = false;
            return replies;
        }
    }
}
