using System.Text.Json;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>An admin call to the leader. An argument that is not set gets its right value.</summary>
internal sealed record KeyCall(KeyVerb Verb) : ClusterStep
{
    /// <summary>The id of the new key, or of the key under which a writer registers.</summary>
    public uint? Key { get; init; }

    public uint? RaftKey { get; init; }

    /// <summary>The proposer, writer or new member: a Raft id, or one of <see cref="ResolveNode"/>'s names.</summary>
    public string? Who { get; init; }

    public uint? Epoch { get; init; }

    /// <summary>
    /// The number of the key's bytes: those of the key with that id, if there is one. Null for new bytes.
    /// </summary>
    public uint? Dek { get; init; }

    public uint? RaftDek { get; init; }

    /// <summary>The length to which the wrapped key is cut or padded.</summary>
    public int? Size { get; init; }

    public int? RaftSize { get; init; }

    /// <summary>The first and the last byte of each new key, and of its wrapped form.</summary>
    public byte? Edges { get; init; }

    /// <summary>The number of writers that a bootstrap registers in addition to the members.</summary>
    public int OtherWriters { get; init; }

    public int Group { get; init; } = 1;

    /// <summary>Which of the leader's own client ports is given as the address of a member that is absent.</summary>
    public int Port { get; init; }

    /// <summary>Whether the step lasts until the node's timers have run out.</summary>
    public bool AwaitsTimers { get; init; }

    public bool IsOfRaft => Verb is KeyVerb.EnableRaft or KeyVerb.RotateRaft or KeyVerb.RetireRaft;

    public bool IsCutover => Verb is KeyVerb.EnableStorage or KeyVerb.EnableRaft;

    /// <summary>
    /// Whether a correct node may refuse to start after accepting it: it adds a member that does not run, or takes the
    /// last key ids, which a start that rotates needs.
    /// </summary>
    public bool DamagesIfAccepted => Verb == KeyVerb.Add || Key >= uint.MaxValue - 1;

    public static string Spell(KeyVerb verb) => JsonNamingPolicy.KebabCaseLower.ConvertName($"{verb}");

    /// <summary>Returns a Raft id. <c>twin</c> and <c>twin2</c> have the 16-bit node ids of n1 and n2.</summary>
    public static string ResolveNode(string name) => name switch
    {
        "twin" => CollidingIds.Find("n1"),
        "twin2" => CollidingIds.Find("n2"),
        _ => name,
    };

    /// <summary>Checks whether at most one of this call and another can make its change.</summary>
    public bool Excludes(KeyCall other) => (Verb, other.Verb) switch
    {
        (KeyVerb.Bootstrap, KeyVerb.Bootstrap) =>
            (Key ?? 1, Dek, RaftDek) != (other.Key ?? 1, other.Dek, other.RaftDek),
        (KeyVerb.RotateStorage or KeyVerb.RotateRaft, KeyVerb.RotateStorage or KeyVerb.RotateRaft) =>
            Key == other.Key && Dek != other.Dek,
        _ => IsCutover && Verb == other.Verb,
    };
}
