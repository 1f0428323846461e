namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>The kinds of key-management entry in the Raft log (spec §6).</summary>
internal enum EncryptionEntryKind
{
    Registration,
    Bootstrap,
    Rotation,
    EnableStorageEnvelope,
    EnableRaftEnvelope,
}
