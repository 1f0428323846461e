using System.Numerics;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>
/// Estimates the extra memory of an immutable balanced tree that shares all but one path with its predecessor.
/// </summary>
internal static class SharedTree
{
    private const int NodeBytes = 88;

    /// <summary>The fixed overhead in bytes: the wrapper object and the nodes copied at the ends of paths.</summary>
    private const int FixedBytes = 2 * NodeBytes;

    /// <summary>Estimates the bytes of one copied path, assuming 1.5 times the depth of a perfect tree.</summary>
    public static long PathBytes(int elements) => FixedBytes + (NodeBytes * (BitOperations.Log2((uint)elements + 1) + 1L) * 3 / 2);
}
