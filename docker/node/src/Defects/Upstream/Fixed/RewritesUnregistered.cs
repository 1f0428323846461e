using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Fixed;

/// <summary>Defect: a write that bypasses Raft, here the rewrite, does not wait for the node's registration.</summary>
internal sealed class RewritesUnregistered() : Plantable("rewrites-unregistered")
{
    public override NodeSeams Plant(NodeSeams seams) => seams with { RewriteAwaitsRegistration = false };
}
