namespace Elastickv.Node.Redis.Requests;

/// <summary>The outcome category of a DynamoDB, S3, SQS or RawKV request.</summary>
internal enum InnerEnd
{
    Done,

    /// <summary>The operation rejected the request and changed nothing.</summary>
    Refused,

    /// <summary>A definite cluster failure: the request had no effect.</summary>
    NotDone,

    /// <summary>An indeterminate failure: the request may have taken effect.</summary>
    Unknown,
}
