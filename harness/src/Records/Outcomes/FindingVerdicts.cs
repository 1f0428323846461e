using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>
/// Asks the <see cref="ExitTable"/> about each kind of finding. Nothing else does, so this file has every column and
/// excuse that can let one pass.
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

    public static Verdict Of(ComparedCause cause) => ExitTable.Decide(
        cause.Ruling,
        cause.IsGrave ? Severity.Grave : cause.IsWrongAnswer ? Severity.WrongAnswer : Severity.Outage,
        ComparedWith.Base);

    public static Verdict Of(SortedCause cause) =>
        ExitTable.Decide(cause.Ruling, cause.Severity, ComparedWith.LastGood);

    public static Verdict Of(TwinDifference difference, TwinReport report) => ExitTable.Decide(
        difference.Ruling,
        difference.Severity,
        difference.IsOld ? ComparedWith.LastGood : report.AllowsSharedExits ? ComparedWith.Base : ComparedWith.None,
        isExcused: report.IsExcused(difference) || (report.AllowsChanges && difference.Wrong is null));
}
