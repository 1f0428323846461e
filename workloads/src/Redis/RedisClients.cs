using System.Net;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Redis.Multiplexers;

namespace Elastickv.Jepsen.Workloads.Redis;

/// <summary>Creates Redis clients, which connect on first use.</summary>
internal static class RedisClients
{
    public static IRedisClient Create(ClientKind kind, IPEndPoint server, TimeProvider time) => kind switch
    {
        ClientKind.Strict => new MultiplexedClient(server, MultiplexerSettings.Strict, time),
        ClientKind.Default => new MultiplexedClient(server, MultiplexerSettings.Default, time),
        ClientKind.Raw => new RespClient(server, time),
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };
}
