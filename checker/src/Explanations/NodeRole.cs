using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>The role of a node in its Raft groups.</summary>
[JsonConverter(typeof(KebabCaseEnum<NodeRole>))]
public enum NodeRole
{
    Any,
    Leader,
    Follower,
}
