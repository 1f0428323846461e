using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations;

[JsonConverter(typeof(KebabCaseEnum<NodeRole>))]
internal enum NodeRole
{
    Any,
    Leader,
    Follower,
}
