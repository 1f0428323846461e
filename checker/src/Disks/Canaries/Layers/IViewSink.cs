namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>Receives the output of decoders such as base64, to search it.</summary>
internal interface IViewSink
{
    /// <summary>Receives the decoded bytes of one part of the input.</summary>
    /// <param name="view">The bytes, valid during the call.</param>
    /// <param name="offset">Where in the text the encoded part begins.</param>
    /// <param name="encoding">The encoding's display name.</param>
    void Take(ReadOnlySpan<byte> view, int offset, string encoding);
}
