namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// Computes the bits that no byte of any pattern has, as a search prefilter. For ASCII patterns, the high bit rejects
/// almost all random data.
/// </summary>
internal static class UnusedBits
{
    /// <summary>
    /// Returns the bits that are zero in every input byte, repeated in all eight bytes of the result.
    /// </summary>
    public static ulong Of(IEnumerable<ReadOnlyMemory<byte>> strings)
    {
        byte used = 0;
        foreach (var bytes in strings)
        {
            foreach (var value in bytes.Span)
                used |= value;
        }

        return (byte)~used * 0x0101010101010101UL;
    }
}
