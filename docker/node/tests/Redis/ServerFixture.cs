using System.Collections.Immutable;
using Elastickv.Node.Configuration;
using Elastickv.Node.Hosting;
using Elastickv.Node.Redis;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Metrics;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Tests.Redis;

/// <summary>Redis servers on loopback over one fake group, each a member that can be followed by the others.</summary>
internal sealed class ServerFixture : IAsyncDisposable
{
    private readonly List<RedisServer> _servers = [];

    public FakeGroup Group { get; } = new();

    /// <summary>Of these, its servers take the parts of the Redis front end.</summary>
    public NodeSeams Seams { get; init; } = NodeSeams.Correct;

    public List<string> Log { get; } = [];

    /// <summary>Of all its servers together.</summary>
    public RedisMetrics Metrics { get; } = new(TimeProvider.System);

    /// <summary>Short limits: a test waits for them only when it is about them.</summary>
    public static RedisServerOptions Options { get; } = new()
    {
        Address = "127.0.0.1:0",
        Inner = FrontEndCommands.All,
        RedisByRaftAddress = ImmutableDictionary<string, string>.Empty,
        DialLimit = TimeSpan.FromSeconds(10),
        LeaderSearch = TimeSpan.FromMilliseconds(200),
        LeaderPoll = TimeSpan.FromMilliseconds(5),
    };

    /// <summary>The upstream profile, with these environment variables and no others.</summary>
    public static RedisServerOptions Upstream(params (string Name, string Value)[] variables) => Options with
    {
        Profile = NodeProfile.Upstream,
        Environment = name => variables.FirstOrDefault(variable => variable.Name == name).Value,
    };

    public RedisServer Start(FakeConsensus member, RedisServerOptions? options = null)
    {
        options = (options ?? Options) with { Seams = Seams.Protocols };
        var server = new RedisServer(options, member, member, member, Seams.AfterLostForward, Group.Store, Group,
            Metrics, TimeProvider.System, line =>
        {
            lock (Log)
                Log.Add(line);
        });
        server.Start();
        _servers.Add(server);
        return server;
    }

    /// <summary>A server that knows where the given leader is.</summary>
    public RedisServer StartFollower(FakeConsensus follower, string leader, string leaderRedis, RedisServerOptions? options = null)
    {
        follower.Follow(leader);
        ImmutableDictionary<string, string> map = ImmutableDictionary<string, string>.Empty.Add(leader + ":raft", leaderRedis);
        return Start(follower, (options ?? Options) with { RedisByRaftAddress = map });
    }

    public static Task<RawClient> ConnectAsync(RedisServer server) => RawClient.ConnectAsync(server.LocalEndPoint);

    public async ValueTask DisposeAsync()
    {
        foreach (RedisServer server in _servers)
            await server.DisposeAsync();
        Group.Dispose();
    }
}
