using System.Text;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>One write in one protocol, which a client sends while a key change is held open.</summary>
/// <param name="Protocol">RawKV, Redis, DynamoDB, SQS, S3, or a blob, which a node stores without Raft.</param>
/// <param name="Node">The position of the node that gets it.</param>
/// <param name="Depth">The number of the step that sends it.</param>
internal sealed record ClientWrite(string Protocol, int Node, int Depth)
{
    public const string Raw = "RawPut", Redis = "SET", Dynamo = "PutItem", Sqs = "SendMessage", S3 = "PutObject";
    public const string Blob = "PushChunkBlob";

    /// <summary>Its key, queue or bucket. RawKV and Redis keys begin like those of a life's other writes.</summary>
    public string Name => $"{Protocol switch { Raw => "r.", Redis => "s.", _ => "window-" }}{Depth}-n{Node + 1}";

    public string Value => Convert.ToHexString(LifeKeys.Derive($"{Protocol} {Name}"));

    public byte[] Bytes => Encoding.ASCII.GetBytes(Value);
}
