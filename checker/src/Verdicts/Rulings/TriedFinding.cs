namespace Elastickv.Jepsen.Checker.Verdicts.Rulings;

/// <summary>One finding with each build's trials. Every kind of test hands this to the <see cref="Rule"/>.</summary>
/// <param name="Base">Null if there is no base, or if the finding is a fixed bug, which no base excuses.</param>
internal sealed record TriedFinding(Severity Severity, EvidenceThreshold Threshold, Tally Candidate, Tally? Base)
{
    /// <summary>
    /// The sightings for which the trials were made, if <see cref="Candidate"/> leaves them out. They were selected for
    /// showing the finding, so they are no part of a significance test.
    /// </summary>
    public Tally First { get; init; }

    /// <summary>How often the base has shown it in other tests.</summary>
    public Tally Elsewhere { get; init; }

    /// <summary>Whether an open bug of the known issues covers it.</summary>
    public bool IsListed { get; init; }

    /// <summary>Whether a busy machine or a race that both builds have can cause it.</summary>
    public bool IsRacy { get; init; }

    /// <summary>Whether one sighting proves nothing. Neither load nor a race explains grave harm.</summary>
    public bool MustRecur => IsRacy && Severity != Severity.Grave;

    /// <summary>Whether each of the candidate's runs with it has more violations than any of the base's.</summary>
    public bool ExceedsEveryBaseRun { get; init; }
}
