using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// The condition that a node's captured files must meet for its crash or refusal to count as a known issue.
/// </summary>
[JsonConverter(typeof(KebabCaseEnum<StopProof>))]
internal enum StopProof
{
    None,

    /// <summary>The node's log has a key change or registration after the last applied write.</summary>
    KeyEntryReplayed,

    /// <summary>The node's store has no writer registration for it under its active storage key.</summary>
    NoRegistryRow,

    /// <summary>The node's log has no entries, as after a restore from a snapshot.</summary>
    EmptyLog,

    /// <summary>The log has two different keys with one id.</summary>
    ConflictingKeys,

    /// <summary>The node's store exists only as the backup that a snapshot install moved aside.</summary>
    StoreMovedAside,

    /// <summary>The node started later, although the suite had not changed its files.</summary>
    StartsAgain,
}
