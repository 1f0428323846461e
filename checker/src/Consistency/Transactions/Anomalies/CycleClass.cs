namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

/// <summary>Adya's cycle classes, most severe first. A model that forbids one also forbids the earlier ones.</summary>
internal enum CycleClass
{
    G0,
    G1c,
    GSingle,
    GNonadjacent,
    G2Item,
}
