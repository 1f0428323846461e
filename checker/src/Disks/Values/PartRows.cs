namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>What a row holds a part of, by the prefix of its key. The real node and the reference node share these.</summary>
internal enum PartRows
{
    /// <summary>It holds no part of a value that clients keep account of.</summary>
    None,

    /// <summary>An item of a list or an entry of a stream. A list that is rewritten moves its items to other rows.</summary>
    Item,

    /// <summary>A field of a hash: each write leaves one version.</summary>
    Field,

    /// <summary>A DynamoDB item, which each update writes anew with all that it holds.</summary>
    Document,

    /// <summary>Bytes of an S3 object. They are stored before the object becomes visible, which it may never do.</summary>
    Blob,

    /// <summary>An SQS message, which each receive may write anew.</summary>
    Message,

    /// <summary>A member of a set or sorted set. It stands in the row's key and carries no unique value.</summary>
    Member,
}
