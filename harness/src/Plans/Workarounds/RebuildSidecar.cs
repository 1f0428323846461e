using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <inheritdoc cref="Workaround.RebuildSidecar"/>
internal sealed class RebuildSidecar() : WorkaroundHooks(Workaround.RebuildSidecar)
{
    public override bool IsNeededWith(IReadOnlyList<Fault> faults) => faults.Any(fault => fault.RestartsNodes);

    public override RebuiltSidecar BeforeRepair(RebuiltSidecar sidecar)
    {
        Record(Used with { SidecarIndex = SidecarContent.Parse(sidecar.Content)!.RaftAppliedIndex }, sidecar.Node.Id);
        return sidecar with { Content = SidecarRebuild.WithMargin(sidecar.Content, sidecar.LostEpoch) };
    }
}
