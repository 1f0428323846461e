namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The kinds of row in elastickv's store. Client data comes last, from <see cref="RedisString"/> on.</summary>
internal enum RowFamily
{
    /// <summary>Replicated bookkeeping that no check decodes.</summary>
    Other,

    /// <summary>An internal row whose prefix the inventory lacks.</summary>
    Unlisted,
    Metadata,
    Registry,
    RewriteCursor,

    /// <summary>A row written outside the Raft log, such as an S3 chunk pushed by a peer.</summary>
    Local,

    /// <summary>The node's own replicated state, which has a fixed version and is overwritten in place.</summary>
    State,

    /// <summary>Like <see cref="State"/>, but each node may have its own.</summary>
    LocalState,

    Routes,
    Lock,
    Intent,

    /// <summary>The commit or rollback record of a two-phase transaction.</summary>
    Outcome,

    /// <summary>The reference node's single row of all locks.</summary>
    LockList,

    /// <summary>A row that exists only to make concurrent writers of a Redis key conflict.</summary>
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

    /// <summary>A delta to a collection's size.</summary>
    Size,

    /// <summary>A marker that a list position has been popped.</summary>
    Claim,

    /// <summary>
    /// A row that records when an SQS message becomes visible. Receiving or deleting the message removes the row.
    /// </summary>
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
