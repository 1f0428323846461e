namespace Elastickv.Jepsen.Checker.Consistency.Transactions.VersionOrders;

/// <summary>An observed list element that was never appended, or was appended only by a failed transaction.</summary>
/// <param name="Writer">The step of a failed transaction that wrote it, or <see cref="WriterLookup.NoWriter"/>.</param>
internal readonly record struct Suspect(int Position, int Writer);
