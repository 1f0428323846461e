using System.ComponentModel;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>Says whether two runs show the same cause, and which cause of a run a command is about.</summary>
/// <param name="Mechanism">As in <c>verdict.json</c>.</param>
/// <param name="Signature">Null in old verdicts, where the mechanism must do.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record CauseIdentity(string Mechanism, string? Signature)
{
    /// <summary>Whether a known issue covers it.</summary>
    public bool IsKnown { get; init; }

    public string Name => Signature ?? Mechanism;

    public static CauseIdentity Of(Cause cause) => new(cause.Mechanism, cause.Signature) { IsKnown = IsCovered(cause) };

    /// <summary>Whether a known issue covers a cause with all its consequences.</summary>
    public static bool IsCovered(Cause cause) => cause.Known is not null && cause.NotAccepted.IsEmpty;

    /// <summary>The causes that a comparison blamed, then the new ones, then the known ones.</summary>
    /// <param name="causes">The worst first.</param>
    /// <param name="identify">Gives the identity of one.</param>
    /// <param name="blamed">The names of those in which the build is worse than its base.</param>
    public static IEnumerable<T> Rank<T>(
        IEnumerable<T> causes, Func<T, CauseIdentity> identify, IReadOnlyCollection<string> blamed) =>
        from cause in causes
        let identity = identify(cause)
        orderby !blamed.Contains(identity.Name, StringComparer.Ordinal), identity.IsKnown
        select cause;

    /// <summary>Whether a name is its mechanism, its signature, or the part of that before a colon.</summary>
    public bool IsCalled(string name) =>
        name == Mechanism || name == Name || Name.StartsWith($"{name}: ", StringComparison.Ordinal);

    /// <summary>
    /// Whether another run shows this cause again. A known issue does not reproduce a new cause that looks like it.
    /// </summary>
    public bool IsReproducedBy(CauseIdentity other) => (IsKnown || !other.IsKnown)
        && (Signature is null || other.Signature is null ? Mechanism == other.Mechanism : Signature == other.Signature);
}
