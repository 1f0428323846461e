namespace Elastickv.Jepsen.Checker.Formats.Wal;

/// <summary>Where reading of a segment ended and why.</summary>
/// <param name="Offset">The first byte that was not read as a record.</param>
internal sealed record WalStop(long Offset, WalStopReason Reason, string Detail);
