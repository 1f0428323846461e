namespace Elastickv.Jepsen.Checker.Formats.Wal;

internal enum WalStopReason
{
    /// <summary>The file ends after a whole record.</summary>
    EndOfFile,

    /// <summary>Only preallocated zeros follow the last record.</summary>
    Preallocated,

    /// <summary>The last record is incomplete and nothing follows it: the mark of a crash in mid-write.</summary>
    TornTail,

    /// <summary>The segment continues with data that is not a valid record.</summary>
    Damaged,
}
