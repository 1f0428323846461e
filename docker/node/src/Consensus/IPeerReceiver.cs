using Elastickv.Node.Raft;

namespace Elastickv.Node.Consensus;

/// <summary>Receives peer messages and transport events. Called from many threads; must not block.</summary>
public interface IPeerReceiver
{
    /// <summary>Reports a peer's election timeout when it opens a stream, before any of its messages.</summary>
    void PeerIntroduced(ulong id, TimeSpan electionTimeout);

    /// <summary>Delivers a message. Returns false if it was dropped.</summary>
    bool Receive(Message message);

    /// <summary>Reports that messages to a peer were lost.</summary>
    void PeerUnreachable(ulong id);

    /// <summary>Reports the outcome of sending a snapshot to a peer.</summary>
    void SnapshotSent(ulong id, bool arrived);
}
