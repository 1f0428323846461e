namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>Pebble's internal key kinds, limited to those relevant to rows.</summary>
internal enum PebbleOperationKind
{
    Delete = 0,
    Set = 1,
    Merge = 2,
    LogData = 3,
    SingleDelete = 7,
    RangeDelete = 15,
    SetWithDelete = 18,
    RangeKeyDelete = 19,
    RangeKeyUnset = 20,
    RangeKeySet = 21,
    IngestTable = 22,
    DeleteSized = 23,
}
