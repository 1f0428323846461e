namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

/// <summary>
/// The order that a dependency relies on: data only, process order or real time. Each level includes the previous ones.
/// </summary>
public enum OrderLevel
{
    Data,

    /// <summary>The order within each process.</summary>
    Process,

    /// <summary>A transaction precedes all those invoked after it completed.</summary>
    RealTime,
}
