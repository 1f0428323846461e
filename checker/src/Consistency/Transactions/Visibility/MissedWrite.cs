namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;

/// <summary>
/// A write that was visible to a transaction, although the transaction read another version of the key. This is legal
/// only if the version read is newer.
/// </summary>
/// <param name="Read">The step that read the key.</param>
/// <param name="Missed">The step that wrote the other version.</param>
internal readonly record struct MissedWrite(int Reader, int Read, int Missed);
