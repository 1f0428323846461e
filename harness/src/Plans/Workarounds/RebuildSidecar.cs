using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <inheritdoc cref="Workaround.RebuildSidecar"/>
internal sealed class RebuildSidecar() : WorkaroundHooks(Workaround.RebuildSidecar)
{
    public override RebuiltSidecar BeforeRepair(RebuiltSidecar sidecar)
    {
        Record(Used with { SidecarIndex = SidecarContent.Parse(sidecar.Content)!.RaftAppliedIndex }, sidecar.Node.Id);
        return sidecar with { Content = SidecarRebuild.WithMargin(sidecar.Content, sidecar.LostEpoch) };
    }
}
