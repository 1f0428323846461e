namespace Elastickv.Node.Wal;

/// <summary>The result of reading the next WAL record.</summary>
internal enum RecordStatus
{
    Record,

    /// <summary>Only the zeros of preallocation follow.</summary>
    End,

    /// <summary>The record is torn or corrupt.</summary>
    Broken,
}
