namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>The kind of collection element that a row stores, determined by its key prefix.</summary>
internal enum PartRows
{
    /// <summary>The row stores no tracked collection element.</summary>
    None,

    /// <summary>An item of a list or an entry of a stream. A list that is rewritten moves its items to other rows.</summary>
    Item,

    /// <summary>A field of a hash: each write leaves one version.</summary>
    Field,

    /// <summary>A DynamoDB item, which each update rewrites in full.</summary>
    Document,

    /// <summary>Bytes of an S3 object. They are stored before the object becomes visible, which it may never do.</summary>
    Blob,

    /// <summary>An SQS message, which each receive may write anew.</summary>
    Message,

    /// <summary>A set or sorted set member, which is stored in the row key and has no unique value.</summary>
    Member,
}
