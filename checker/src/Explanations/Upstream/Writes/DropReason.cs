using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>The reasons why elastickv can acknowledge a request without writing its rows.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<DropReason>))]
internal enum DropReason
{
    /// <summary>
    /// The PREPARE is mistaken for a duplicate, because its lock rows already have versions at its start timestamp.
    /// </summary>
    [JsonStringEnumMemberName("prepare-skipped")]
    PrepareSkipped,

    /// <summary>An ABORT removes the transaction's lock in one group, but the transaction still commits.</summary>
    [JsonStringEnumMemberName("lock-aborted")]
    LockAborted,

    /// <summary>
    /// The write is mistaken for a duplicate, because another write used its current or previous commit timestamp.
    /// </summary>
    [JsonStringEnumMemberName("same-timestamp")]
    SameTimestamp,

    /// <summary>The COMMIT misses its lock, because the lock of a longer key sorts before it.</summary>
    [JsonStringEnumMemberName("lock-hidden")]
    LockHidden,

    /// <summary>Another transaction with the same primary key and start timestamp takes over the locks.</summary>
    [JsonStringEnumMemberName("shared-identity")]
    SharedIdentity,
}
