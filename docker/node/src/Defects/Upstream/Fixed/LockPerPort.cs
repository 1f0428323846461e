using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Fixed;

/// <summary>Defect: each group's port has its own lock for key changes, so two of them can overlap.</summary>
internal sealed class LockPerPort() : Plantable("lock-per-port")
{
    public override NodeSeams Plant(NodeSeams seams) => seams with { PortsShareAdminLock = false };
}
