namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>What a row of elastickv holds.</summary>
internal enum RowFamily
{
    /// <summary>An index, a fence or other bookkeeping.</summary>
    Other,

    /// <summary>A change of the size of a collection.</summary>
    Size,

    /// <summary>The mark that a position of a list was popped.</summary>
    Claim,

    /// <summary>When an SQS message becomes visible. Each receive or deletion removes the current one.</summary>
    Visibility,
    Deduplication,
    RedisString,
    ListItem,
    StreamEntry,
    HashField,
    SetMember,
    Score,
    RawValue,

    /// <summary>A DynamoDB item or the head of an S3 object.</summary>
    Document,
    Message,
}
