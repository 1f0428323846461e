using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

/// <summary>Builds anomaly names such as <c>G1c-realtime</c> from a cycle's class and order level.</summary>
internal static class CycleName
{
    public static string Of(CycleClass cycleClass, OrderLevel level) => Plain(cycleClass) + Suffix(level);

    public static string Suffix(OrderLevel level) => level switch
    {
        OrderLevel.Data => "",
        OrderLevel.Process => AnomalyName.ProcessSuffix,
        OrderLevel.RealTime => AnomalyName.RealtimeSuffix,
        _ => throw new ArgumentOutOfRangeException(nameof(level), level, "not a level"),
    };

    private static string Plain(CycleClass cycleClass) => cycleClass switch
    {
        CycleClass.G0 => AnomalyName.G0,
        CycleClass.G1c => AnomalyName.G1c,
        CycleClass.GSingle => AnomalyName.GSingle,
        CycleClass.GNonadjacent => AnomalyName.GNonadjacent,
        CycleClass.G2Item => AnomalyName.G2Item,
        _ => throw new ArgumentOutOfRangeException(nameof(cycleClass), cycleClass, "not a class of cycles"),
    };
}
