using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>
/// Identifies a failure cause across runs: by its known issue, or else by its signature and wrong step. A signature
/// alone is only a name for the command line, since several bugs can share one.
/// </summary>
/// <param name="Mechanism">The failure mode, as in <c>verdict.json</c>.</param>
/// <param name="Signature">Null in old verdicts, where the mechanism must do.</param>
internal sealed record CauseIdentity(string Mechanism, string? Signature)
{
    public bool IsKnown { get; init; }

    public string Name => Signature ?? Mechanism;

    /// <summary>The id of the listed bug, even if that is not accepted or should be fixed; null for none.</summary>
    public string? Issue { get; init; }

    /// <summary>The request that went wrong and how, if the run showed that.</summary>
    public string? Step { get; init; }

    /// <summary>The text that is equal for causes with one identity, by which they are grouped and paired.</summary>
    public string Key => Issue ?? Appearance;

    /// <summary>The <see cref="Key"/> that the cause has if no known issue is listed.</summary>
    public string Appearance =>
        Step is null || Name.EndsWith($": {Step}", StringComparison.Ordinal) ? Name : $"{Name}: {Step}";

    public static CauseIdentity Of(Cause cause) => new(cause.Mechanism, cause.Signature)
    {
        IsKnown = IsCovered(cause),
        Issue = cause.Known is { } known ? FindIssueId(known) : cause.Unfixed.FirstOrDefault()?.Id,
        Step = cause.First.Diagnosis ?? FindStepInTitle(cause.Mechanism, cause.What),
    };

    /// <summary>Whether a known issue covers a cause with all its consequences.</summary>
    public static bool IsCovered(Cause cause) => cause.Known is not null && cause.NotAccepted.IsEmpty;

    /// <summary>Orders causes: regressions against the base build, then new causes, then known ones.</summary>
    /// <param name="causes">The worst first.</param>
    /// <param name="blamed">The names of those in which the build is worse than its base.</param>
    public static IEnumerable<T> Rank<T>(
        IEnumerable<T> causes, Func<T, CauseIdentity> identify, IReadOnlyCollection<string> blamed) =>
        from cause in causes
        let identity = identify(cause)
        orderby !blamed.Contains(identity.Appearance, StringComparer.Ordinal),
            !blamed.Contains(identity.Name, StringComparer.Ordinal), identity.IsKnown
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
        && (Issue is not null && other.Issue is not null ? Issue == other.Issue : LooksLike(other));

    /// <param name="known">An issue's id, a space and its link, as verdicts store them.</param>
    public static string FindIssueId(string known) => known.LastIndexOf(' ') is >= 0 and var at ? known[..at] : known;

    /// <summary>Returns the wrong step of a cause that a release stored only with its title; null for none.</summary>
    public static string? FindStepInTitle(string mechanism, string what) =>
        mechanism == MechanismCatalogue.NotLinearizable
        && !what.Contains(RankedMechanisms.NotLinearizable.What, StringComparison.Ordinal)
            ? what
            : null;

    private bool LooksLike(CauseIdentity other) => Signature is null || other.Signature is null
        ? Mechanism == other.Mechanism
        : Appearance == other.Appearance;
}
