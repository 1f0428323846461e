using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Disks;

/// <summary>Defect: a crash while a snapshot is installed leaves a copy of the store on disk for good.</summary>
internal sealed class TemporaryStoreKept() : Plantable("temporary-store-kept")
{
    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Snapshots = seams.Snapshots with { PrepareStore = StoreSwap.Run },
        Start = seams.Start with { RecoverStore = StoreSwap.RestoreBackup },
    };
}
