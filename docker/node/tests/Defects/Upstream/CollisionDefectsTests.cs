using Elastickv.Node.Defects;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Tests.Redis;

namespace Elastickv.Node.Tests.Defects.Upstream;

/// <summary>Each bug shows on its trigger, and not without it. Commands are separated by semicolons.</summary>
[Category("Slow")]
public sealed class CollisionDefectsTests
{
    [TestCase("U-70", "SET n10 0; DEL n10; INCR n1", "INCR n1", "GET n1", ExpectedResult = "$1 1")]
    [TestCase("U-70", "SET n10 0; INCR n2", null, "GET n2", ExpectedResult = "$1 1")]
    [TestCase("U-70", "HSET h f1 0 f10 0; HINCRBY h f1 1", "HINCRBY h f1 1", "HGET h f1", ExpectedResult = "$1 1")]
    [TestCase("U-93", "SETNX k v", "LPUSH k a", "DEL k; TYPE k", ExpectedResult = "+list")]
    [TestCase("U-93", "SETNX k v", "SET k a", "GET k", ExpectedResult = "$1 a")]
    [TestCase("U-94", "MULTI; EXISTS a; SET b v; EXEC", "HSET a f v", "", ExpectedResult = "*2 :0 +OK")]
    [TestCase("U-94", "MULTI; EXISTS a; SET b v; EXEC", "SET a v", "", ExpectedResult = "*2 :1 +OK")]
    [TestCase("U-91", "ZADD z 2 f; SETEX z 1000 v", null, "ZCOUNT z 0 5", ExpectedResult = ":1")]
    [TestCase("U-91", "ZADD z 2 f; SETEX z 1000 v; ZPOPMIN z", null, "TYPE z", ExpectedResult = "+zset")]
    [TestCase("U-91", "ZADD z 2 f; SETEX z 1000 v; DEL z", null, "TYPE z", ExpectedResult = "+none")]
    [TestCase("U-92", "ZADD r 0 n98 0 n987 1 n9", null, "ZREVRANGEBYSCORE r 5 0", ExpectedResult = "*2 $2 n9 $3 n98")]
    public async Task<string> Each_collision_defect_produces_its_expected_wrong_reply(string defect, string first, string? rival, string then)
    {
        await using var cluster = new TestCluster(founders: 1);
        cluster.Seams = DefectCatalogue.Plant([defect]) with { Group = group => new Overtaken(group, RunRivalAsync) };
        await cluster.StartAllAsync();
        await cluster.LeaderAsync();

        return await CallAsync($"SET other 0;{first};{then}");

        Task RunRivalAsync() =>
            Interlocked.Exchange(ref rival, null) is { } command ? CallAsync(command) : Task.CompletedTask;

        async Task<string> CallAsync(string commands)
        {
            using RawClient client = await RawClient.ConnectAsync(cluster[0].RedisEndPoint);
            var reply = "";
            foreach (var command in commands.Split(';', StringSplitOptions.RemoveEmptyEntries))
                reply = await client.CallAsync(command.Trim().Split(' '));
            return reply;
        }
    }
}
