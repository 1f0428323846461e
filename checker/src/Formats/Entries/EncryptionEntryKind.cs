using System.ComponentModel;

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>The kinds of key-management entry in the Raft log (spec §6).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum EncryptionEntryKind
{
    Registration,
    Bootstrap,
    Rotation,
    EnableStorageEnvelope,
    EnableRaftEnvelope,
}
