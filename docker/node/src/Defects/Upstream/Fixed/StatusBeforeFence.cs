using Elastickv.Node.Admin;
using Elastickv.Node.Admin.Services;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Fixed;

/// <summary>Defect: GetSidecarState reads the keys before its read fence, and the index after it.</summary>
internal sealed class StatusBeforeFence() : Plantable("status-before-fence")
{
    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { Report = ReportAsync } };

    private static async Task<Proto.SidecarStateReport> ReportAsync(
        IEncryptionState state, Func<Task<Proto.SidecarStateReport>> ask)
    {
        var early = state.Require();
        var report = await ask();
        (report.ActiveStorageId, report.ActiveRaftId) = (early.ActiveStorage, early.ActiveRaft);
        return report;
    }
}
