namespace Elastickv.Node.Storage.Mvcc;

/// <summary>A thread-safe store that supports both latest-value reads and consistent snapshots.</summary>
public interface ISnapshotStore : IStoreReader
{
    IStoreSnapshot OpenSnapshot();
}
