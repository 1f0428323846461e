using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;

/// <summary>
/// Elle's tables of which anomalies imply each other and which models forbid them, restricted to item anomalies.
/// </summary>
/// <remarks>
/// The sources are Adya (PL-1 to PL-3), Bailis (monotonic atomic view), Cerone (read atomic, causal, prefix, parallel
/// snapshot isolation) and Daudjee (strong session models). Unlike in Elle: G-single and G-nonadjacent imply G2-item,
/// as there are no predicates; every transactional model forbids garbage reads; PL-1 allows cyclic versions, which are
/// inferred from reads; and the kinds of serializability are merged, as clients cannot distinguish them. As in Elle,
/// single-object models forbid no anomaly.
/// </remarks>
internal static class ConsistencyTable
{
    /// <summary>Maps each anomaly to the anomalies that it directly implies.</summary>
    public static readonly ImmutableDictionary<string, string[]> ImpliedAnomalies = new Dictionary<string, string[]>(StringComparer.Ordinal)
    {
        ["G0"] = ["G1c", "G0-process"],
        ["G0-process"] = ["G1c-process", "G0-realtime"],
        ["G0-realtime"] = ["G1c-realtime"],
        ["G1c"] = ["G1c-process"],
        ["G1c-process"] = ["G1c-realtime"],
        ["G-single-item"] = ["G-nonadjacent-item", "G-single-item-process"],
        ["G-single-item-process"] = ["G-nonadjacent-item-process", "G-single-item-realtime"],
        ["G-single-item-realtime"] = ["G-nonadjacent-item-realtime"],
        ["G-nonadjacent-item"] = ["G2-item", "G-nonadjacent-item-process"],
        ["G-nonadjacent-item-process"] = ["G2-item-process", "G-nonadjacent-item-realtime"],
        ["G-nonadjacent-item-realtime"] = ["G2-item-realtime"],
        ["G2-item"] = ["G2-item-process"],
        ["G2-item-process"] = ["G2-item-realtime"],
        [AnomalyName.IncompatibleOrder] = ["G1a"],
        [AnomalyName.DirtyUpdate] = ["G1a"],
        [AnomalyName.FutureRead] = ["G1c"],
        [AnomalyName.LostUpdate] = ["G-single-item"],
        [AnomalyName.Internal] = ["G-single-item"],
        [AnomalyName.FracturedRead] = [AnomalyName.CausalityViolation],
        [AnomalyName.CausalityViolation] = ["G-single-item", AnomalyName.LongFork],
        [AnomalyName.LongFork] = ["G-nonadjacent-item"],
        ["cyclic-versions"] = ["cyclic-versions-process"],
        ["cyclic-versions-process"] = ["cyclic-versions-realtime"],
    }.ToImmutableDictionary(StringComparer.Ordinal);

    /// <summary>
    /// The consistency models for which the checker may miss anomalies. A history is proven to satisfy one only if it
    /// satisfies a stronger model.
    /// </summary>
    public static readonly ImmutableHashSet<string> PartlyDecided =
    [
        "monotonic-view", "monotonic-atomic-view", "monotonic-snapshot-read", "cursor-stability", "consistent-view", "forward-consistent-view", "update-serializable",
        "ROLA", "parallel-snapshot-isolation",
    ];

    /// <summary>The models, weaker ones first.</summary>
    public static readonly ImmutableArray<ConsistencyModel> Models =
    [
        new("monotonic-reads", [], [], []),
        new("monotonic-writes", [], [], []),
        new("read-your-writes", [], [], []),
        new("writes-follow-reads", [], [], []),
        new("PRAM", [], ["monotonic-reads", "monotonic-writes", "read-your-writes"], []),
        new("causal", [], ["PRAM", "writes-follow-reads"], []),
        new("sequential", [], ["causal"], []),
        new("linearizable", [], ["sequential"], []),
        new("read-uncommitted", ["PL-1"], [], ["G0", "duplicate-elements", "garbage-read"]),
        new("read-committed", ["PL-2"], ["read-uncommitted"], ["G1a", "G1b", "G1c", "cyclic-versions"]),
        new("monotonic-view", ["PL-2L"], ["read-committed"], []),
        new("monotonic-atomic-view", [], ["read-committed"], []),
        new("monotonic-snapshot-read", ["PL-MSR"], ["read-committed"], []),
        new("cursor-stability", ["PL-CS"], ["read-committed"], ["lost-update"]),
        new("consistent-view", ["PL-2+"], ["cursor-stability", "monotonic-view"], ["G-single-item"]),
        new("forward-consistent-view", ["PL-FCV"], ["consistent-view"], []),
        new("update-serializable", ["PL-3U"], ["forward-consistent-view"], []),
        new("read-atomic", [], ["monotonic-atomic-view"], ["internal", "future-read", "fractured-read"]),
        new("ROLA", [], ["read-atomic"], ["lost-update"]),
        new("causal-cerone", [], ["read-atomic"], ["causality-violation"]),
        new("prefix", [], ["causal-cerone"], ["long-fork"]),
        new("parallel-snapshot-isolation", [], ["causal-cerone", "ROLA"], ["G-single-item"]),
        new(
            "snapshot-isolation",
            ["PL-SI"],
            ["forward-consistent-view", "monotonic-atomic-view", "monotonic-snapshot-read", "parallel-snapshot-isolation", "prefix"],
            ["G-nonadjacent-item"]),
        new("repeatable-read", ["PL-2.99"], ["cursor-stability", "monotonic-atomic-view"], ["G2-item"]),
        new("serializable", ["PL-3", "conflict-serializable", "view-serializable", "1SR"], ["repeatable-read", "snapshot-isolation", "update-serializable"], []),
        new("strong-session-read-uncommitted", ["strong-session-PL-1"], ["read-uncommitted"], ["G0-process"]),
        new(
            "strong-session-read-committed",
            ["strong-session-PL-2"],
            ["read-committed", "strong-session-read-uncommitted"],
            ["G1c-process"]),
        new(
            "strong-session-snapshot-isolation",
            [],
            ["snapshot-isolation", "strong-session-read-committed"],
            ["G-nonadjacent-item-process", "cyclic-versions-process"]),
        new("strong-session-serializable", ["session-serializable"], ["serializable", "strong-session-snapshot-isolation"], ["G2-item-process"]),
        new("strong-read-uncommitted", ["strong-PL-1"], ["strong-session-read-uncommitted"], ["G0-realtime"]),
        new("strong-read-committed", ["strong-PL-2"], ["strong-session-read-committed", "strong-read-uncommitted"], ["G1c-realtime"]),
        new(
            "strong-snapshot-isolation",
            [],
            ["strong-session-snapshot-isolation", "strong-read-committed"],
            ["G-nonadjacent-item-realtime", "cyclic-versions-realtime"]),
        new(
            "strict-serializable",
            ["strong-serializable", "PL-SS"],
            ["strong-session-serializable", "strong-snapshot-isolation", "linearizable"],
            ["G2-item-realtime"]),
    ];
}
