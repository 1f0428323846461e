namespace Elastickv.Node.Admin.Recovery;

/// <summary>Counts from a successful <see cref="BackupVerification"/>.</summary>
/// <param name="IsEncrypted">Whether encryption was ever bootstrapped there.</param>
/// <param name="Keys">Data keys that the KEK unwraps.</param>
/// <param name="SealedValues">Values decrypted from the store and snapshots.</param>
public sealed record BackupReport(bool IsEncrypted, int Keys, long SealedValues, long ClearValues, long SealedLogEntries, int Snapshots);
