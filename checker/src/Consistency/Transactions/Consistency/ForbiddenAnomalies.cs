using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;

/// <summary>
/// The anomalies forbidden by a consistency model and its options, and the searches needed to find them.
/// </summary>
internal sealed class ForbiddenAnomalies(ConsistencyModel model, TransactionOptions options)
{
    private readonly ImmutableHashSet<string> _names = NamesOf(model, options);

    /// <summary>The order that each register's versions are assumed to follow.</summary>
    public OrderLevel KeyOrder => options.KeyOrder;

    /// <summary>Whether the model forbids no transaction anomaly.</summary>
    public bool IsEmpty => _names.IsEmpty;

    /// <summary>The strongest order (data, process or real time) for which the model forbids cycles.</summary>
    public OrderLevel Level => Enum.GetValues<OrderLevel>().LastOrDefault(level => Enum.GetValues<CycleClass>().Any(type => Contains(type, level)));

    /// <summary>The ordering information that the history must provide.</summary>
    public HistoryNeeds Needs => (OrderLevel)Math.Max((int)Level, (int)KeyOrder) switch
    {
        OrderLevel.Data => HistoryNeeds.None,
        OrderLevel.Process => HistoryNeeds.OnlyProcess,
        _ => HistoryNeeds.OnlyTime,
    };

    /// <summary>Whether the model requires serializability, meaning that it forbids G2-item.</summary>
    public bool RequiresSerialOrder => Contains(CycleClass.G2Item, Level);

    /// <summary>Whether the model requires a total commit order, meaning that it forbids long forks.</summary>
    public bool RequiresCommitOrder => Contains(AnomalyName.LongFork);

    /// <summary>Whether finding cycles of known dependencies is insufficient to check the model.</summary>
    public bool NeedsMoreThanCycles => RequiresCommitOrder || Contains(AnomalyName.FracturedRead) || !IsDecided;

    /// <summary>The model's constraint on read and commit points: serial, snapshot or prefix.</summary>
    public CommitRule Rule => RequiresSerialOrder ? CommitRule.Serial : Contains(CycleClass.GNonadjacent, Level) ? CommitRule.Snapshot : CommitRule.Prefix;

    /// <summary>
    /// The isolation level, snapshot or serializable, that is strong enough to imply the consistency model.
    /// </summary>
    public CommitRule Sufficient => RequiresSerialOrder || !ConsistencyModels.Implies("strong-snapshot-isolation", model) ? CommitRule.Serial : CommitRule.Snapshot;

    /// <summary>Whether the checker can find every anomaly that the model forbids.</summary>
    public bool IsDecided => RequiresCommitOrder || (options.Anomalies.IsEmpty && !ConsistencyTable.PartlyDecided.Contains(model.Name));

    /// <summary>The anomaly name to report if no valid commit order exists and no specific cycle is known.</summary>
    public string FallbackAnomaly => Rule == CommitRule.Prefix ? AnomalyName.LongFork : CycleName.Of(RequiresSerialOrder ? CycleClass.G2Item : CycleClass.GNonadjacent, Level);

    public bool Contains(string anomaly) => _names.Contains(anomaly);

    public bool Contains(CycleClass type, OrderLevel level) => _names.Contains(CycleName.Of(type, level));

    private static ImmutableHashSet<string> NamesOf(ConsistencyModel model, TransactionOptions options)
    {
        var names = ConsistencyModels.With(options.IsOnlyAnomalies ? options.Anomalies : ConsistencyModels.ForbiddenBy(model).Concat(options.Anomalies));
        return options.TransactionOrder == OrderLevel.Data
            ? names
            : ConsistencyModels.With(names.Concat(names.Select(name => name + CycleName.Suffix(options.TransactionOrder)).Where(ConsistencyModels.AnomalyNames.Contains)));
    }
}
