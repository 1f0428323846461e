using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>Why a request commits although it has missed a concurrent write of one of its keys.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<RaceReason>))]
internal enum RaceReason
{
    /// <summary>
    /// The missed write has a timestamp within the request's snapshot, but was applied after the snapshot was taken.
    /// </summary>
    [JsonStringEnumMemberName("late-commit")]
    LateCommit = 1,

    /// <summary>A script only read the key, and its log entry omits that key from the conflict check.</summary>
    [JsonStringEnumMemberName("script-read")]
    ScriptRead,

    /// <summary>A MULTI reads the key but writes nothing in the key's Raft group.</summary>
    [JsonStringEnumMemberName("other-group")]
    OtherGroup,

    /// <summary>Both writes use the same row, but a longer row key hides it from the conflict check.</summary>
    [JsonStringEnumMemberName("longer-name")]
    LongerName,

    /// <summary>
    /// Both requests write the key. One adds no element, so it skips the marker rows that exist to make such writes
    /// conflict.
    /// </summary>
    [JsonStringEnumMemberName("no-fence")]
    NoFence,

    /// <summary>
    /// A MULTI found the key absent, so its conflict check covers no row of the type that the concurrent write created.
    /// </summary>
    [JsonStringEnumMemberName("absent-key")]
    AbsentKey,

    /// <summary>
    /// The request's PREPARE lists the row as read but does not lock it, so a concurrent write can still commit.
    /// </summary>
    [JsonStringEnumMemberName("unlocked-read")]
    UnlockedRead,
}
