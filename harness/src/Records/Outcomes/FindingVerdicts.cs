using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>
/// Asks the <see cref="ExitTable"/> about each kind of finding. Nothing else does, so this file says which column
/// of the table each one gets.
/// </summary>
internal static class FindingVerdicts
{
    /// <summary>Decides a life, a request or a listed bug by its trials.</summary>
    public static Verdict Of(TriedFinding found, bool isExcused = false) => ExitTable.Decide(
        Rule.Decide(found),
        found.Severity,
        found.Base is null ? ComparedWith.None : ComparedWith.Base,
        found.IsListed,
        isExcused);

    /// <summary>Decides the cause of a run that is compared with nothing.</summary>
    public static Verdict Of(Cause cause, bool acceptsKnown) => ExitTable.Decide(
        Ruling.Alike, CauseGravity.Of(cause), ComparedWith.None, acceptsKnown && CauseIdentity.IsCovered(cause));

    /// <summary>Decides the cause of a run that was repeated on a base.</summary>
    public static Verdict OfCompared(Ruling ruling, bool isGrave, bool isWrongAnswer) => ExitTable.Decide(
        ruling, isGrave ? Severity.Grave : isWrongAnswer ? Severity.WrongAnswer : Severity.Outage, ComparedWith.Base);

    /// <summary>Decides what a night has tried on the last good build.</summary>
    public static Verdict OfSorted(Ruling ruling, Severity severity) =>
        ExitTable.Decide(ruling, severity, ComparedWith.LastGood);

    /// <summary>Decides a difference between two clusters, a violation in a life, or a sighting.</summary>
    public static Verdict OfDifference(Ruling ruling, Severity severity, bool hasBase, bool isExcused) =>
        ExitTable.Decide(ruling, severity, hasBase ? ComparedWith.Base : ComparedWith.None, isExcused: isExcused);
}
