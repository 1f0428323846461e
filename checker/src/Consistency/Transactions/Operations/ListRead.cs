namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

/// <summary>A list read stored as a prefix of a shared longer list, so that it takes 8 bytes at any length.</summary>
/// <param name="Branch">The longer list's index in <see cref="ListReads"/>; meaningless for an empty read.</param>
internal readonly record struct ListRead(int Branch, int Length)
{
    public long Pack() => ((long)Branch << 32) | (uint)Length;

    public static ListRead Unpack(long packed) => new((int)(packed >> 32), (int)packed);
}
