using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>Identifies a failure cause across runs and on the command line.</summary>
/// <param name="Mechanism">The failure mode, as in <c>verdict.json</c>.</param>
/// <param name="Signature">Null in old verdicts, where the mechanism must do.</param>
internal sealed record CauseIdentity(string Mechanism, string? Signature)
{
    public bool IsKnown { get; init; }

    public string Name => Signature ?? Mechanism;

    public static CauseIdentity Of(Cause cause) => new(cause.Mechanism, cause.Signature) { IsKnown = IsCovered(cause) };

    /// <summary>Whether a known issue covers a cause with all its consequences.</summary>
    public static bool IsCovered(Cause cause) => cause.Known is not null && cause.NotAccepted.IsEmpty;

    /// <summary>Orders causes: regressions against the base build, then new causes, then known ones.</summary>
    /// <param name="causes">The worst first.</param>
    /// <param name="blamed">The names of those in which the build is worse than its base.</param>
    public static IEnumerable<T> Rank<T>(
        IEnumerable<T> causes, Func<T, CauseIdentity> identify, IReadOnlyCollection<string> blamed) =>
        from cause in causes
        let identity = identify(cause)
        orderby !blamed.Contains(identity.Name, StringComparer.Ordinal), identity.IsKnown
        select cause;

    /// <summary>
    /// Checks whether a name is the cause's failure mode, its signature, or a signature prefix that ends before a
    /// colon.
    /// </summary>
    public bool IsCalled(string name) =>
        name == Mechanism || name == Name || Name.StartsWith($"{name}: ", StringComparison.Ordinal);

    /// <summary>
    /// Checks whether another run failed for the same cause. If this cause is new, a cause covered by a known issue
    /// never matches.
    /// </summary>
    public bool IsReproducedBy(CauseIdentity other) => (IsKnown || !other.IsKnown)
        && (Signature is null || other.Signature is null ? Mechanism == other.Mechanism : Signature == other.Signature);
}
