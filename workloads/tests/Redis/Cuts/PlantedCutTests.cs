using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Tests.Redis.Cuts;

/// <summary>
/// A history is worth what its <c>fail</c> is worth: a write that was executed and called failed makes a sound node look broken. Here connections are cut at every place
/// of a write, and the client's word is compared with what the node did.
/// </summary>
[TestFixture]
[Category("Slow")]
internal sealed class PlantedCutTests
{
    /// <summary>Four writes, two kinds of replies and five places: 10,000 cuts in a thorough run.</summary>
    private static readonly int CutsPerPlace = Thoroughness.Of(250, quick: 50);
    private const int AtOnce = 8;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);

    [Test]
    [Category("Nightly")]
    public Task The_strict_client_fails_unsent_writes_and_never_executed_ones(
        [ValueSource(typeof(Write), nameof(Write.All))] Write write, [Values] bool isFollower) =>
        CheckAsync(ClientKind.Strict, write, isFollower, CutsPerPlace);

    [Test]
    public Task The_raw_client_fails_unsent_writes_and_never_executed_ones([ValueSource(typeof(Write), nameof(Write.All))] Write write, [Values] bool isFollower) =>
        CheckAsync(ClientKind.Raw, write, isFollower, cutsPerPlace: 25);

    private static async Task CheckAsync(ClientKind client, Write write, bool isFollower, int cutsPerPlace)
    {
        var seen = new ConcurrentBag<(CutPlace Place, bool HasExecuted, RedisOutcome Outcome)>();
        await Parallel.ForAsync(0, cutsPerPlace * Enum.GetValues<CutPlace>().Length, new ParallelOptions { MaxDegreeOfParallelism = AtOnce }, async (number, _) =>
        {
            var random = new Random(number);
            // Some values do not fit into what the sockets hold, so that the send itself is cut.
            var value = new string('v', random.Next(20) == 0 ? 1 << 20 : random.Next(1, 100));
            var place = (CutPlace)(number % Enum.GetValues<CutPlace>().Length);
            var cut = new Cut(place, random.Next(1, write.Length(value)), random.Next(2) == 0);
            seen.Add(await CutAsync(client, write, isFollower, value, cut));
        });

        using (Assert.EnterMultipleScope())
        {
            Assert.That(seen.Where(write => write is { HasExecuted: true, Outcome.Type: OperationType.Fail }), Is.Empty, "executed, and called failed");

            // A busy machine may cost a connection before its write is sent.
            Assert.That(seen.Count(write => write.HasExecuted), Is.InRange(0.98 * 2 * cutsPerPlace, 2.0 * cutsPerPlace), "what arrived whole, and no others");
            var unsent = seen.Where(write => write.Place is CutPlace.Refused or CutPlace.WhileIdle).ToLookup(write => write.Outcome.Type);
            Assert.That(unsent[OperationType.Fail].Count(), Is.GreaterThanOrEqualTo(0.95 * 2 * cutsPerPlace), $"otherwise: {string.Join(", ", unsent[OperationType.Info].Take(3))}");
        }
    }

    private static async Task<(CutPlace Place, bool HasExecuted, RedisOutcome Outcome)> CutAsync(ClientKind kind, Write write, bool isFollower, string value, Cut cut)
    {
        using var node = new CutNode(write, isFollower, cut);
        var (address, served) = node.Start();
        await using var client = RedisClients.Create(kind, address, TimeProvider.System);
        if (cut.Place != CutPlace.Refused)
            Assert.That(await client.ExchangeAsync(RespCommand.Of(CutNode.Greeting, "k"), Limit, default), Is.InstanceOf<RespExchange.Answered>());
        if (cut.Place == CutPlace.WhileIdle)
            await served;
        var outcome = RedisOutcome.Of(await write.SendAsync(client, value, Limit), RedisAccess.Write);
        await served;
        return (cut.Place, node.HasExecuted, outcome);
    }
}
