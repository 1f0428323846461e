using System.Collections.Immutable;

namespace Elastickv.Jepsen.Workloads.KeyParts;

/// <summary>A kind of user data that a node keeps in row keys.</summary>
/// <param name="Name">The plural name used in reports.</param>
/// <param name="Command">What writes it.</param>
internal sealed record KeyPart(string Name, string Command)
{
    public static readonly KeyPart KeyName = new("Redis key names", "SET");
    public static readonly KeyPart SetMember = new("set members", "SADD");
    public static readonly KeyPart SortedSetMember = new("sorted set members", "ZADD");
    public static readonly KeyPart HashField = new("hash field names", "HSET");
    public static readonly KeyPart ItemKey = new("DynamoDB keys", "PutItem");
    public static readonly KeyPart ObjectName = new("S3 object names", "PutObject");
    public static readonly KeyPart DeduplicationId = new("SQS deduplication ids", "SendMessage");

    public static ImmutableArray<KeyPart> All { get; } =
        [KeyName, SetMember, SortedSetMember, HashField, ItemKey, ObjectName, DeduplicationId];

    public static KeyPart Named(string? name) =>
        All.FirstOrDefault(part => part.Name == name)
            ?? throw new ArgumentException($"there is no key part {name}", nameof(name));
}
