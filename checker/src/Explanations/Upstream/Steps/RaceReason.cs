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

    /// <summary>The request is a script, and its entry does not list a key that it only read.</summary>
    [JsonStringEnumMemberName("script-read")]
    ScriptRead,

    /// <summary>The request is a MULTI, and the key is in a Raft group in which it writes nothing.</summary>
    [JsonStringEnumMemberName("other-group")]
    OtherGroup,

    /// <summary>Both writes use the same row, but a longer row key hides it from the conflict check.</summary>
    [JsonStringEnumMemberName("longer-name")]
    LongerName,

    /// <summary>
    /// Both requests write the key, but one adds no element and skips the fence rows that would make them conflict.
    /// </summary>
    [JsonStringEnumMemberName("no-fence")]
    NoFence,

    /// <summary>The request is a MULTI that found the key absent, and lists no row of its new type.</summary>
    [JsonStringEnumMemberName("absent-key")]
    AbsentKey,

    /// <summary>
    /// The request's PREPARE lists the row as read, but takes no lock on it, so the write commits later.
    /// </summary>
    [JsonStringEnumMemberName("unlocked-read")]
    UnlockedRead,
}
