using Elastickv.Node.Hosting.Startup;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Hosting;

/// <summary>The services shared by all Raft groups of a node.</summary>
internal sealed record NodeParts(
    EncryptionStart Encryption, NodeSeams Seams, NodeLog Log, TimeProvider Time, Random Random, RpcClient Rpc)
{
    public HybridLogicalClock Clock { get; } = new(Time);
}
