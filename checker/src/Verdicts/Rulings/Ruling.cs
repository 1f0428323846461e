namespace Elastickv.Jepsen.Checker.Verdicts.Rulings;

/// <summary>What the trials of a finding show about the candidate.</summary>
internal enum Ruling
{
    /// <summary>The candidate has not shown it, or only as a race that did not recur.</summary>
    Absent,

    /// <summary>Both builds show it alike. Without a base, the candidate shows it.</summary>
    Alike,

    /// <summary>The candidate showed it once, and neither build did in the repeats.</summary>
    Once,

    Undecided,

    /// <summary>Only the candidate shows it, or far more than the base.</summary>
    Worse,
}
