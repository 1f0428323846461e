namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>An index's part in <see cref="GramTable.Scan"/>. It is a struct, so that the scan inlines it.</summary>
internal interface IGramProbe
{
    static abstract ulong Hash(ulong gram);

    /// <summary>Compares the patterns with eight bytes of the text that have passed the filters.</summary>
    void Verify(ReadOnlySpan<byte> text, int position, ulong hash);
}
