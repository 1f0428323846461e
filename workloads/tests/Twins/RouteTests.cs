using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

[TestFixture]
internal sealed class RouteTests
{
    private const string Table = """
        protocol redis
        section core
        first SADD ${ns} needle
        first SMEMBERS ${ns}
        section more/info
        case INFO a
        case INFO b
        """;

    [Test]
    public void One_node_leads_the_key_and_the_row_of_each_probe()
    {
        foreach (var route in new TwinSchedule([], seed: 1).ListRoutes(borders: 10, []).Concat(Route.All))
        {
            Assert.That(FindLeader(route.ProbeKey), Is.EqualTo(FindLeader($"!redis|str|{route.ProbeKey}")), $"{route}");

            int FindLeader(string key) => route.FindLeader((route.Ranges ?? ShardLayout.Ranges(route.Groups)).Split(',')
                .Last(range => string.CompareOrdinal(range.Split(':')[0], key) <= 0)[^1] - '0');
        }
    }

    [Test]
    public async Task A_cluster_that_cannot_be_set_up_is_named_and_only_a_difference_is_replayed([Values] bool isShared)
    {
        var (reader, time, warnings) = (new TableReader(), new FakeTimeProvider(), new List<string>());
        reader.Add("table", Table);
        var candidate = new WithoutOwnKeys();
        var pair = new TwinPair(isShared ? new WithoutOwnKeys() : new SetStore(), candidate, time);
        var comparison = new TwinComparison(pair, reader.Tables, time)
        {
            Derives = true,
            MinDerived = 1,
            Judge = new() { Warn = warnings.Add },
        };

        var report = await comparison.RunAsync(new("base", "candidate", 1), TimeSpan.Zero, CancellationToken.None);

        Assert.That(report.Verdict, Is.EqualTo(isShared ? Verdict.Valid : Verdict.Invalid));
        Assert.That(candidate.Tries, isShared ? Is.EqualTo(1) : Is.GreaterThan(1));
        Assert.That(warnings.Single(), Does.Contain(Route.OwnKeys.Description).And.EndsWith("it takes no writes"));
        Assert.That(report.NotCompared, Has.One.Contains("cannot be set up"));
    }

    [Test]
    public async Task A_cluster_that_a_listed_bug_keeps_from_serving_is_named_without_a_warning()
    {
        var (reader, time, warnings) = (new TableReader(), new FakeTimeProvider(), new List<string>());
        reader.Add("table", Table);
        var comparison = new TwinComparison(new(new WithoutOwnKeys(), new WithoutOwnKeys(), time), reader.Tables, time)
        {
            Derives = true,
            MinDerived = 1,
            Judge = new() { Warn = warnings.Add, Known = KnownIssueFile.ShippedIssues },
        };

        var report = await comparison.RunAsync(new("base", "candidate", 1), TimeSpan.Zero, CancellationToken.None);

        Assert.That(warnings, Is.Empty);
        Assert.That(report.NotCompared, Has.One.Contains("U-23"));
    }

    private sealed class WithoutOwnKeys : ITwin
    {
        private readonly SetStore _store = new();

        public int Tries { get; private set; }

        public Task DiscardAsync() => Task.CompletedTask;

        public async Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop) =>
            (await SendTogetherAsync([(sequence, space)], stop))[0];

        public Task<List<Reply>[]> SendTogetherAsync(
            IReadOnlyList<(RequestSequence Sequence, string Space)> batch, CancellationToken stop)
        {
            if (batch[0].Sequence.Route != Route.OwnKeys)
                return ((ITwin)_store).SendTogetherAsync(batch, stop);
            Tries++;
            var lost =
                Reply.CreateLost(batch[0].Sequence.Requests[0], "it takes no writes") with { LacksCluster = true };
            return Task.FromResult<List<Reply>[]>([[lost], .. batch.Skip(1).Select(_ => new List<Reply>())]);
        }
    }
}
