using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>How a request succeeds without writing its rows.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<DropReason>))]
public enum DropReason
{
    /// <summary>
    /// Its PREPARE is taken for a repeat, because its lock rows have versions at its start timestamp.
    /// </summary>
    [JsonStringEnumMemberName("prepare-skipped")]
    PrepareSkipped,

    /// <summary>An ABORT removes its lock in one group, and it still commits.</summary>
    [JsonStringEnumMemberName("lock-aborted")]
    LockAborted,

    /// <summary>It is taken for a repeat of another write that has its commit timestamp, or its previous one.</summary>
    [JsonStringEnumMemberName("same-timestamp")]
    SameTimestamp,

    /// <summary>Its COMMIT does not find its lock, because the lock of a longer name sorts before it.</summary>
    [JsonStringEnumMemberName("lock-hidden")]
    LockHidden,

    /// <summary>Another transaction has its smallest key and start timestamp, and so takes its locks over.</summary>
    [JsonStringEnumMemberName("shared-identity")]
    SharedIdentity,
}
