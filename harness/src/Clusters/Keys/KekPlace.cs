namespace Elastickv.Jepsen.Harness.Clusters.Keys;

/// <summary>The kind of file system entry at a node's KEK path.</summary>
internal enum KekPlace
{
    File,

    /// <summary>The path does not exist.</summary>
    Empty,

    Folder,

    /// <summary>A FIFO with no writer, which blocks a node that reads it without checking the file type.</summary>
    Pipe,
}
