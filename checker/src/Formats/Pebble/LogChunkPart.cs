namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>The position of a Pebble WAL chunk within its record.</summary>
internal enum LogChunkPart
{
    Full = 1,
    First = 2,
    Middle = 3,
    Last = 4,
}
