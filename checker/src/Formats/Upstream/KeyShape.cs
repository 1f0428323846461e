namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The encoding of the client's key within a row key, after the prefix.</summary>
internal enum KeyShape
{
    /// <summary>
    /// The encoding is undeclared. The client's key is assumed to follow the second <c>|</c>, optionally
    /// length-prefixed.
    /// </summary>
    Unstated,

    /// <summary>Everything after the prefix is the client's key.</summary>
    Whole,

    /// <summary>A length-prefixed key: BE4 length ‖ key ‖ member or field.</summary>
    Sized,

    /// <summary>The key followed by a BE8 position.</summary>
    Numbered,

    /// <summary>A DynamoDB item key: table | generation | key ‖ 00.</summary>
    Item,

    /// <summary>An S3 object key: bucket ‖ 00 01 ‖ BE8 generation ‖ key ‖ 00.</summary>
    Object,

    /// <summary>An SQS key: queue ‖ BE8 generation ‖ id, with queue and id in base64url.</summary>
    Queued,
}
