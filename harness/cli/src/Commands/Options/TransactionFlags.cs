using System.CommandLine;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The options of <c>check</c> for transactional models, named as in Elle.</summary>
internal sealed class TransactionFlags
{
    private static readonly string[] Orders = ["none", "process", "realtime"];

    private readonly Option<string?> _anomalies = new("--anomalies")
    {
        Description =
            "Transactions: anomalies to prohibit, for example G1a,G-single. Without --consistency, only these are "
            + "checked.",
    };
    private readonly Option<bool> _sequential = new("--sequential-keys")
    {
        Description = "Transactions: assume that each key is sequentially consistent.",
    };
    private readonly Option<bool> _linearizable = new("--linearizable-keys")
    {
        Description = "Transactions: assume that each key is linearizable.",
    };
    private readonly Option<bool> _writesFollowReads = new("--wfr-keys")
    {
        Description =
            "Transactions: assume that writes follow reads within a transaction. Always on; accepted for compatibility "
            + "with Elle.",
    };
    private readonly Option<string> _order = new("--transaction-order")
    {
        Description = $"Transactions: an additional order that they must respect: {string.Join(", ", Orders)}.",
        DefaultValueFactory = _ => Orders[0],
    };

    public IEnumerable<Option> All => [_anomalies, _sequential, _linearizable, _writesFollowReads, _order];

    /// <exception cref="BadInputException">An option has a value that cannot be used, or means nothing to the model.</exception>
    public TransactionOptions Read(ParseResult parsed, IHistoryModel model, bool hasConsistency)
    {
        if (!model.HasTransactions && All.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false }) is { } given)
            throw new BadInputException(
                $"{given.Name} does not apply to {model.Name}: leave it out, or use a transactional model.");
        var anomalies = parsed.GetValue(_anomalies)?.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? [];
        return new TransactionOptions
        {
            Anomalies = [.. anomalies.Select(ReadAnomaly)],
            IsOnlyAnomalies = anomalies.Length > 0 && !hasConsistency,
            KeyOrder = parsed.GetValue(_linearizable) ? OrderLevel.RealTime : parsed.GetValue(_sequential) ? OrderLevel.Process : OrderLevel.Data,
            TransactionOrder = ReadOrder(parsed.GetRequiredValue(_order)),
        };
    }

    /// <summary>Validates an anomaly name, accepting Elle's short forms without <c>-item</c>.</summary>
    private static string ReadAnomaly(string name)
    {
        var names = ConsistencyModels.AnomalyNames.ToList();
        var full = name.Replace("G-single", "G-single-item", StringComparison.Ordinal)
            .Replace("G-nonadjacent", "G-nonadjacent-item", StringComparison.Ordinal)
            .Replace("-item-item", "-item", StringComparison.Ordinal);
        return names.Contains(full) ? full : throw new BadInputException($"--anomalies {name} is unknown: use {string.Join(", ", names)}.");
    }

    private static OrderLevel ReadOrder(string name) => Array.IndexOf(Orders, name) is >= 0 and var level
        ? (OrderLevel)level
        : throw new BadInputException($"--transaction-order {name} is unknown: use {string.Join(", ", Orders)}.");
}
