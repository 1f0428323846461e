using System.ComponentModel;

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>What an encryption-relevant entry of the log does (spec §6).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum EncryptionEntryKind
{
    Registration,
    Bootstrap,
    Rotation,
    EnableStorageEnvelope,
    EnableRaftEnvelope,
}
