namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>One fault of an episode.</summary>
/// <param name="Fault">The fault. The target <c>same-as:</c> refers to the episode's first fault.</param>
/// <param name="Begins">The offset from the episode's start.</param>
/// <param name="Lasts">The fault's duration.</param>
internal sealed record EpisodePart(Fault Fault, TimeSpan Begins, TimeSpan Lasts)
{
    /// <summary>
    /// The number of entries by which the log must grow before the fault is healed, which makes <see cref="Lasts"/> an
    /// estimate; 0 to heal by time.
    /// </summary>
    public int Entries { get; init; }
}
