namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

/// <summary>
/// The anomaly names used by Adya, Jepsen and Elle. Cycle names also occur with the suffixes <c>-process</c> and
/// <c>-realtime</c>.
/// </summary>
internal static class AnomalyName
{
    /// <summary>A cycle of write-write dependencies.</summary>
    public const string G0 = "G0";

    /// <summary>An aborted read: a read of a failed transaction's write.</summary>
    public const string G1a = "G1a";

    /// <summary>An intermediate read: a read of a value that its transaction later overwrote.</summary>
    public const string G1b = "G1b";

    /// <summary>A cycle of write-write and write-read dependencies.</summary>
    public const string G1c = "G1c";

    /// <summary>A cycle with exactly one item anti-dependency.</summary>
    public const string GSingle = "G-single-item";

    /// <summary>A cycle with several anti-dependencies, no two of them next to each other.</summary>
    public const string GNonadjacent = "G-nonadjacent-item";

    /// <summary>A cycle with several anti-dependencies.</summary>
    public const string G2Item = "G2-item";

    /// <summary>A transaction that contradicts itself: a read that does not see its own earlier writes or reads.</summary>
    public const string Internal = "internal";

    /// <summary>A read of a value that the same transaction writes only later.</summary>
    public const string FutureRead = "future-read";

    /// <summary>A committed write on top of a failed one.</summary>
    public const string DirtyUpdate = "dirty-update";

    /// <summary>Two transactions read the same version of a key, and both wrote it.</summary>
    public const string LostUpdate = "lost-update";

    /// <summary>A transaction saw some but not all writes of another (Bailis 2014, Cerone 2015).</summary>
    public const string FracturedRead = "fractured-read";

    /// <summary>A read missed a write in its transaction's causal past.</summary>
    public const string CausalityViolation = "causality-violation";

    /// <summary>Readers saw writes in orders that no single commit order explains.</summary>
    public const string LongFork = "long-fork";

    /// <summary>A list with the same element twice.</summary>
    public const string DuplicateElements = "duplicate-elements";

    /// <summary>Two reads of a list, neither of which is a prefix of the other.</summary>
    public const string IncompatibleOrder = "incompatible-order";

    /// <summary>A read of a value that was never written.</summary>
    public const string GarbageRead = "garbage-read";

    /// <summary>
    /// A cycle in one key's version order. Also occurs with the <c>-process</c> and <c>-realtime</c> suffixes.
    /// </summary>
    public const string CyclicVersions = "cyclic-versions";

    public const string ProcessSuffix = "-process";

    public const string RealtimeSuffix = "-realtime";
}
