namespace Elastickv.Jepsen.Checker.Consistency.Redis.Data;

/// <summary>How an observed reply is compared with the model's.</summary>
internal enum ReplyShape
{
    Exact,

    /// <summary>Elements in any order.</summary>
    Unordered,

    /// <summary>Fields with their values, in any order.</summary>
    UnorderedPairs,

    /// <summary>Texts that are the same number are equal: versions of Redis print scores differently.</summary>
    Scores,

    /// <summary>An integer between the two that the value lists.</summary>
    Between,
}
