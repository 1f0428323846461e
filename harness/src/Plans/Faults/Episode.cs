using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>A group of related faults with their timing, which the plan generator schedules as a unit.</summary>
/// <param name="Parts">The faults; the first begins the episode.</param>
/// <param name="Aftermath">How long a cluster usually takes to serve again once the last fault has ended.</param>
internal sealed record Episode(ImmutableArray<EpisodePart> Parts, TimeSpan Aftermath)
{
    /// <summary>The expected time from the first injection until the cluster has recovered.</summary>
    public TimeSpan Length => Parts.Max(part => part.Begins + part.Lasts) + Aftermath;

    /// <summary>Whether the episode must not be shortened, for example because it must outlast an election.</summary>
    public bool IsWhole { get; init; }

    /// <summary>The rollout step that the episode directly follows; null if it may run at any time.</summary>
    public string? Behind { get; init; }

    /// <summary>
    /// A rollout step that must precede the episode, in addition to those that its faults require; null for none.
    /// </summary>
    internal string? NotBefore { get; init; }

    /// <summary>The portion of the episode's length that <see cref="Scale"/> does not change.</summary>
    public TimeSpan Fixed => IsWhole ? Length : Aftermath;

    public static Episode Of(Fault fault, TimeSpan lasts, TimeSpan aftermath = default) => new([new EpisodePart(fault, TimeSpan.Zero, lasts)], aftermath);

    /// <summary>
    /// Multiplies the faults' offsets and durations by <paramref name="factor"/>, unless <c>IsWhole</c> is set.
    /// </summary>
    public Episode Scale(double factor) => IsWhole ? this : this with { Parts = [.. Parts.Select(part => part with { Begins = part.Begins * factor, Lasts = part.Lasts * factor })] };
}
