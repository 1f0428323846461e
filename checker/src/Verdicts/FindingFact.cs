using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>What a checker knows about a finding beyond its signature. Known issues can require it.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FindingFact>))]
public enum FindingFact
{
    /// <summary>The stalled replica has applied nothing since its snapshot.</summary>
    [JsonStringEnumMemberName("idle-since-snapshot")]
    IdleSinceSnapshot,

    /// <summary>The writer of the unregistered nonce has registered an earlier epoch under that key.</summary>
    [JsonStringEnumMemberName("earlier-epoch-registered")]
    EarlierEpochRegistered,
}
