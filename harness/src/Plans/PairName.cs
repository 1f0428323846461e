namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>
/// Names two racing requests and their initial state, as in <c>list: LPOP + RPUSH</c>. In
/// <see cref="Avoidance.Pairs"/>, the state is optional and a request may be <c>*</c>.
/// </summary>
internal sealed record PairName(string Subject, string First, string Second)
{
    private const string Any = "*";

    public static PairName Of(string subject, string one, string other) =>
        string.CompareOrdinal(one, other) <= 0 ? new(subject, one, other) : new(subject, other, one);

    /// <exception cref="PlanException">The text is malformed.</exception>
    public static PairName Parse(string? text)
    {
        const StringSplitOptions Trim = StringSplitOptions.TrimEntries;
        var parts = (text ?? "").Split(':', 2, Trim);
        return parts[^1].Split('+', Trim) is [{ Length: > 0 } one, { Length: > 0 } other]
            ? Of(parts.Length == 2 ? parts[0] : Any, one, other)
            : throw new PlanException(
                $"the avoided pair \"{text}\" does not name two requests; write \"SETNX + LPUSH\" or \"list: DEL + *\".");
    }

    public bool Matches(PairName pair) => Fits(Subject, pair.Subject)
        && ((Fits(First, pair.First) && Fits(Second, pair.Second))
            || (Fits(First, pair.Second) && Fits(Second, pair.First)));

    public override string ToString() => $"{Subject}: {First} + {Second}";

    private static bool Fits(string pattern, string name) =>
        pattern == Any || pattern.Equals(name, StringComparison.OrdinalIgnoreCase);
}
