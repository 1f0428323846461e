using System.Net;
using StackExchange.Redis;

namespace Elastickv.Jepsen.Workloads.Redis.Multiplexers;

/// <summary>The strict and default configurations of StackExchange.Redis.</summary>
internal sealed class MultiplexerSettings
{
    /// <summary>Commands to disable in the library's handshake, because a node may lack them.</summary>
    private static readonly HashSet<string> DisabledCommands =
    [
        "INFO", "CONFIG", "CLUSTER", "ECHO", "SUBSCRIBE", "UNSUBSCRIBE", "PSUBSCRIBE", "PUBLISH", "HELLO", "CLIENT", "SENTINEL", "ROLE", "TIME",
    ];

    private static readonly CommandMap Known = CommandMap.Create(DisabledCommands, available: false);

    private MultiplexerSettings(bool reconnects) => Reconnects = reconnects;

    /// <summary>
    /// One connection with no backlog, retries or reconnects, so that each command's outcome can be classified.
    /// </summary>
    public static MultiplexerSettings Strict { get; } = new(reconnects: false);

    /// <summary>
    /// The library's default settings, under which commands queued while disconnected may be sent later.
    /// </summary>
    public static MultiplexerSettings Default { get; } = new(reconnects: true);

    /// <summary>Whether the library replaces lost connections, and queues commands meanwhile.</summary>
    public bool Reconnects { get; }

    public ConfigurationOptions For(IPEndPoint server, TimeSpan limit, ConnectionWatch watch)
    {
        var options = new ConfigurationOptions { EndPoints = { server } };
        if (Reconnects)
            return options;
        options.Protocol = RedisProtocol.Resp2;

        // Proxy mode skips role detection, for which the library would write a key on every connect.
        options.Proxy = Proxy.Twemproxy;
        options.CommandMap = Known;
        options.AbortOnConnectFail = true;
        options.ConnectRetry = 0;
        options.ConnectTimeout = options.AsyncTimeout = (int)Math.Ceiling(limit.TotalMilliseconds);
        options.ReconnectRetryPolicy = new NoReconnect();
        options.BacklogPolicy = BacklogPolicy.FailFast;
        options.TieBreaker = "";
        options.ConfigurationChannel = "";
        options.SetClientLibrary = false;
        options.HeartbeatInterval = TimeSpan.FromMilliseconds(100);
        watch.Watch(options);
        return options;
    }

    private sealed class NoReconnect : IReconnectRetryPolicy
    {
        public bool ShouldRetry(long currentRetryCount, int timeElapsedMillisecondsSinceLastRetry) => false;
    }
}
