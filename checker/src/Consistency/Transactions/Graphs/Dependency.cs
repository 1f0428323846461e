using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

/// <summary>An edge's dependency kind and order level, encodable in one byte.</summary>
internal readonly record struct Dependency(DependencyKind Kind, OrderLevel Level)
{
    private const int Levels = 3;

    public static Dependency Process { get; } = new(DependencyKind.Process, OrderLevel.Process);

    public static Dependency RealTime { get; } = new(DependencyKind.RealTime, OrderLevel.RealTime);

    public bool IsAnti => Kind == DependencyKind.ReadWrite;

    public byte Code => (byte)(((int)Kind * Levels) + (int)Level);

    public static Dependency FromCode(byte code) => new((DependencyKind)(code / Levels), (OrderLevel)(code % Levels));
}
