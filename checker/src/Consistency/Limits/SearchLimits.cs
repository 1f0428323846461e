namespace Elastickv.Jepsen.Checker.Consistency.Limits;

/// <summary>
/// The time and memory that a check may use, for all keys together, before it returns <c>unknown</c>.
/// </summary>
/// <param name="MemoryBytes">How much memory the searches may use besides the history.</param>
public sealed record SearchLimits(TimeSpan Time, long MemoryBytes)
{
    /// <summary>
    /// The originally requested limits, if these are only a share of them. Messages quote the originals.
    /// </summary>
    public SearchLimits? Whole { get; init; }

    public static SearchLimits Default { get; } = new(TimeSpan.FromMinutes(1), 1L << 30);
}
