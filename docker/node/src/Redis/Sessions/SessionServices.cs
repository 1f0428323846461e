using Elastickv.Node.Consensus;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Dialects;
using Elastickv.Node.Redis.Metrics;
using Elastickv.Node.Redis.PubSub;
using Elastickv.Node.Redis.Routing;

namespace Elastickv.Node.Redis.Sessions;

/// <summary>The services shared by all Redis connections of a node.</summary>
internal sealed record SessionServices(
    IConsensus Consensus,
    LocalLeader Local,
    CommandRouter Router,
    BlockingCommands Blocking,
    Publisher Publisher,
    NodeInfo Info,
    RedisMetrics Metrics,
    RedisServerOptions Options,
    RedisDialect Dialect);
