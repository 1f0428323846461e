namespace Elastickv.Node.Encryption.Envelopes;

/// <summary>Encrypts proposals in the raft envelope (spec §3.4). Used only by the Raft loop.</summary>
public interface IProposalSealer
{
    /// <summary>Whether this node has applied the raft cutover, so new proposals must be sealed.</summary>
    bool IsActive { get; }

    /// <summary>
    /// Whether client writes are rejected until rotation, because a key's write budget is nearly used up (spec §2.5).
    /// </summary>
    bool IsAdmissionStopped { get; }

    /// <summary>Bytes that sealing adds to a payload.</summary>
    int Overhead { get; }

    /// <summary>
    /// Checks whether the payload may be sealed now: this node's epoch must be registered, or the payload must register
    /// it.
    /// </summary>
    bool MaySeal(ReadOnlySpan<byte> payload);

    /// <summary>Seals into <paramref name="destination"/>, exactly <see cref="Overhead"/> bytes longer.</summary>
    void Seal(ReadOnlySpan<byte> payload, Span<byte> destination);

    /// <summary>Records the log index of the last sealed proposal.</summary>
    void Proposed(ulong index);
}
