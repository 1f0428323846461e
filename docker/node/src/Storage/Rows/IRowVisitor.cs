namespace Elastickv.Node.Storage.Rows;

/// <summary>Receives rows of a scan. The spans are valid during the call only.</summary>
public interface IRowVisitor
{
    /// <summary>Handles one row. Returns false to stop the scan.</summary>
    bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value);
}
