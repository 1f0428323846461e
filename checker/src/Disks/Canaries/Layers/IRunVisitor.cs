namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>Receives the byte runs that <see cref="EncodedRuns"/> finds as candidates for decoding.</summary>
internal interface IRunVisitor
{
    /// <summary>A run of printable text.</summary>
    void Text(ReadOnlySpan<byte> run, int offset);

    /// <summary>Visits UTF-8 text whose characters are all Latin-1, but not all ASCII.</summary>
    void Latin(ReadOnlySpan<byte> run, int offset);

    /// <summary>
    /// Visits a run in which every other byte is zero, as in UTF-16. It includes the byte before the first zero, if
    /// any.
    /// </summary>
    void Wide(ReadOnlySpan<byte> run, int offset);
}
