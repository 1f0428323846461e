namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Visibility;

/// <summary>
/// A write that was visible to a transaction that read a different version of the key. The write must be the older
/// version.
/// </summary>
/// <param name="Read">The step that read the key.</param>
/// <param name="Missed">The step that wrote the other version.</param>
internal readonly record struct MissedWrite(int Reader, int Read, int Missed);
