namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

internal enum SearchEnd
{
    /// <summary>Every successful call was linearized.</summary>
    Found,

    /// <summary>No linearization exists.</summary>
    Exhausted,

    OutOfTime,
    OutOfMemory,
}
