using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Structured properties of a finding, beyond its signature, that known issues can match.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FindingFact>))]
internal enum FindingFact
{
    /// <summary>The stalled replica has applied nothing since its snapshot.</summary>
    [JsonStringEnumMemberName("idle-since-snapshot")]
    IdleSinceSnapshot,

    /// <summary>The writer of the unregistered nonce has registered an earlier epoch under that key.</summary>
    [JsonStringEnumMemberName("earlier-epoch-registered")]
    EarlierEpochRegistered,

    /// <summary>The node had not applied the raft cutover when its sidecar was changed.</summary>
    [JsonStringEnumMemberName("before-raft-cutover")]
    BeforeRaftCutover,

    /// <summary>
    /// The replaced sidecar's last key change was a storage key rotation, made after Raft log encryption began.
    /// </summary>
    [JsonStringEnumMemberName("encrypted-storage-rotation")]
    EncryptedStorageRotation,

    /// <summary>The wrong reply is a score that is not a number, between <c>MULTI</c> and <c>EXEC</c>.</summary>
    [JsonStringEnumMemberName("nan-in-multi")]
    NanInMulti,

    /// <summary>A row and a log entry share the nonce, so a storage key and a Raft key have one material.</summary>
    [JsonStringEnumMemberName("row-and-entry")]
    RowAndEntry,
}
