namespace Elastickv.Jepsen.Checker.Formats.Inventories;

/// <summary>What a row of elastickv holds. Clients' data comes last, from <see cref="RedisString"/> on.</summary>
internal enum RowFamily
{
    /// <summary>Replicated bookkeeping that no check decodes.</summary>
    Other,

    /// <summary>An internal row whose prefix the inventory lacks.</summary>
    Unlisted,
    Metadata,
    Registry,
    RewriteCursor,

    /// <summary>Written outside the log, as an S3 chunk that a peer pushed.</summary>
    Local,
    Routes,
    Lock,
    Intent,

    /// <summary>How a two-phase transaction ended.</summary>
    Outcome,

    /// <summary>The reference node's single row of all locks.</summary>
    LockList,

    /// <summary>It only exists so that the writers of a Redis key conflict.</summary>
    Fence,
    Deadline,
    Header,
    ScoreIndex,

    /// <summary>A whole hash, set or sorted set.</summary>
    Collection,
    Table,
    Chunk,
    Queue,
    QueueGeneration,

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
