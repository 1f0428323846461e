using Elastickv.Node.Codecs;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.Admin.Recovery;

/// <summary>
/// <c>elastickv-node resync-sidecar</c>: rebuilds the sidecar of a stopped node from the leader (spec §9), for a node that refuses to start because its
/// sidecar is lost, damaged or stale. The store of the node is only read; it is locked meanwhile, so that no node runs on it.
/// </summary>
/// <param name="sidecarOf">The file to rebuild, if it is not the plain one at the options' path.</param>
public sealed class SidecarResync(ResyncOptions options, RpcClient rpc, TimeProvider time, Func<ResyncOptions, SidecarFile>? sidecarOf = null)
{
    /// <summary>Rebuilds the sidecar and makes it durable.</summary>
    /// <returns>One line about the new sidecar.</returns>
    /// <exception cref="Exception">The rebuild failed; the old file is unchanged.</exception>
    public async Task<string> RunAsync(CancellationToken cancellationToken)
    {
        KekWrapper kek = KekSource.Load(options.KekFile, options.KekUri, options.KekNextFile)
            ?? throw new EncryptionException(EncryptionError.KekRequiredWithFlag);
        List<RowStore> stores = [];
        try
        {
            stores.AddRange(OpenStores());
            return await RebuildAsync(kek, stores, cancellationToken);
        }
        finally
        {
            stores.ForEach(store => store.Dispose());
        }
    }

    private async Task<string> RebuildAsync(KekWrapper kek, List<RowStore> stores, CancellationToken cancellationToken)
    {
        Dictionary<uint, ushort> used = stores
            .SelectMany(rows => UsedEpochs.Find(rows, NodeIdentity.Of(options.RaftId)))
            .GroupBy(epoch => epoch.Key, epoch => epoch.Value)
            .ToDictionary(epochs => epochs.Key, epochs => epochs.Max());
        SidecarFile file = sidecarOf?.Invoke(options) ?? new SidecarFile(options.SidecarPath);
        LeaderState leader = await new LeaderQuery(rpc, options, time).AskAsync(cancellationToken);
        Sidecar sidecar = new SidecarRebuilder(kek, ReadOld(file), used, time).Rebuild(leader);
        file.Write(sidecar);
        return $"resynced raft_applied_index={sidecar.RaftAppliedIndex} active_storage_id={sidecar.ActiveStorage} active_raft_id={sidecar.ActiveRaft} "
            + $"keys={sidecar.Keys.Count} from={leader.Address}";
    }

    /// <summary>Opens every row store in the data directory, if that exists.</summary>
    private IEnumerable<RowStore> OpenStores() => !Directory.Exists(options.DataDirectory)
        ? []
        : Directory.EnumerateDirectories(options.DataDirectory, DataNames.Store, SearchOption.AllDirectories)
            .Where(directory => File.Exists(Path.Combine(directory, RowStore.FileName)))
            .Select(RowStore.Open);

    /// <summary>Reads the existing sidecar; null if it is missing or corrupt.</summary>
    private static Sidecar? ReadOld(SidecarFile file)
    {
        try
        {
            return file.Read();
        }
        catch (EncryptionException)
        {
            return null;
        }
    }
}
