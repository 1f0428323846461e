namespace Elastickv.Jepsen.Checker.Consistency.Limits;

/// <summary>
/// Thrown when a check cannot continue. Unless it has already found a violation, its verdict is <c>unknown</c>.
/// </summary>
internal sealed class UndecidedException(string kind, string reason) : Exception(reason)
{
    /// <summary>The kind of finding: <c>time-limit</c>, <c>memory-limit</c> or <c>written-twice</c>.</summary>
    public string Kind => kind;
}
