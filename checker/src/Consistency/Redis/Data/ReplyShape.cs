namespace Elastickv.Jepsen.Checker.Consistency.Redis.Data;

/// <summary>How an observed reply is compared with the model's.</summary>
internal enum ReplyShape
{
    Exact,

    /// <summary>The reply's elements may come in any order.</summary>
    Unordered,

    /// <summary>Fields with their values, in any order.</summary>
    UnorderedPairs,

    /// <summary>Scores are compared numerically, because Redis versions format them differently.</summary>
    Scores,

    /// <summary>Any integer within the inclusive bounds given by the expected value.</summary>
    Between,
}
