using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations;

[JsonConverter(typeof(KebabCaseEnum<NodeRole>))]
public enum NodeRole
{
    Any,
    Leader,
    Follower,
}
