namespace Elastickv.Node.Wal;

internal enum RecordStatus
{
    Record,

    /// <summary>Only the zeros of preallocation follow.</summary>
    End,

    /// <summary>The record is torn or corrupt.</summary>
    Broken,
}
