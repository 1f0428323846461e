using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Structured properties of a finding, beyond its signature, that known issues can match.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<FindingFact>))]
internal enum FindingFact
{
    /// <summary>The writer of the unregistered nonce has registered an earlier epoch under that key.</summary>
    [JsonStringEnumMemberName("earlier-epoch-registered")]
    EarlierEpochRegistered,

    /// <summary>The wrong reply is a score that is not a number, between <c>MULTI</c> and <c>EXEC</c>.</summary>
    [JsonStringEnumMemberName("nan-in-multi")]
    NanInMulti,

    /// <summary>A row and a log entry share the nonce, so a storage key and a Raft key have one material.</summary>
    [JsonStringEnumMemberName("row-and-entry")]
    RowAndEntry,
}
