using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

/// <summary>A bit set of the dependency kinds and levels that a search may follow.</summary>
internal readonly record struct DependencyMask(uint Bits)
{
    public static DependencyMask All { get; } = new(uint.MaxValue);

    public bool HasRealTime => Allows(Dependency.RealTime.Code);

    /// <summary>
    /// Creates a mask of the given kinds up to a level, plus that level's process and real-time edges.
    /// </summary>
    public static DependencyMask Of(OrderLevel level, params ReadOnlySpan<DependencyKind> kinds)
    {
        var bits = 0u;
        for (var upTo = OrderLevel.Data; upTo <= level; upTo++)
        {
            foreach (var kind in kinds)
            {
                if (kind is not (DependencyKind.Process or DependencyKind.RealTime))
                    bits |= 1u << new Dependency(kind, upTo).Code;
            }
        }

        if (level >= OrderLevel.Process)
            bits |= 1u << Dependency.Process.Code;
        if (level >= OrderLevel.RealTime)
            bits |= 1u << Dependency.RealTime.Code;
        return new DependencyMask(bits);
    }

    public bool Allows(byte code) => ((Bits >> code) & 1) != 0;
}
