using Elastickv.Node.Raft;

namespace Elastickv.Node.Consensus;

/// <summary>Carries Raft messages to peers. Never blocks; may lose messages.</summary>
public interface IPeerTransport
{
    void Send(Message message);

    /// <summary>
    /// Sends a snapshot file and then its Raft message. Reports the outcome to
    /// <see cref="IPeerReceiver.SnapshotSent"/>.
    /// </summary>
    void SendSnapshot(Message message, string file);
}
