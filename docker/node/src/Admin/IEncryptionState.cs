using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Proto;

namespace Elastickv.Node.Admin;

/// <summary>
/// Thread-safe view of the node's encryption configuration, sidecar and writer registry, for the admin services (spec
/// §4, §5, §7).
/// </summary>
public interface IEncryptionState
{
    /// <summary>Hash of this node's raftId (spec §5.2).</summary>
    NodeIdentity Identity { get; }

    /// <summary>Whether <c>--encryptionSidecarPath</c> is given.</summary>
    bool HasSidecarPath { get; }

    int Groups => 1;

    /// <summary>The ids of the members of all groups but the default one.</summary>
    IEnumerable<string> MembersOfOtherGroups => [];

    /// <summary>
    /// The KEK, or null unless <c>--encryption-enabled</c>, a KEK and a sidecar path are all set. Required to apply or
    /// propose encryption entries (H-06).
    /// </summary>
    KekWrapper? Kek { get; }

    /// <summary>The data keys in memory, which can be compared without a call to the key service.</summary>
    Keystore Keys { get; }

    /// <summary>Reads the sidecar from disk. Returns null if there is no file.</summary>
    /// <exception cref="EncryptionException">The file exists but is no valid sidecar.</exception>
    Sidecar? ReadSidecar();

    /// <summary>The index of the last key change in memory, which the sidecar on disk should record too.</summary>
    ulong KeyChangeIndex => 0;

    /// <summary>Returns a row of the locally applied writer registry, or null.</summary>
    WriterRow? FindWriter(uint dekId, ushort nodeId16);

    EncryptionCounters Counters { get; }

    /// <summary>Decrypts and counts all data stored on this node, with no timeout.</summary>
    /// <exception cref="IOException">The files cannot be read.</exception>
    StoreReport VerifyStore();

    /// <summary>Starts the rewrite of this node's values under the active key, or changes its rate.</summary>
    RewriteProgress Rewrite(int? rowsPerSecond);
}
