using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Asks the rule whether a fix is to blame for an unlisted cause in a run of the new build.</summary>
/// <param name="Text">The cause, and what the old build did.</param>
internal sealed record FixBlame(Verdict Verdict, string Text)
{
    /// <param name="old">A run of the same plan on the old build, with the workarounds of the fixed bugs.</param>
    /// <param name="gaps">The faults and steps that the old build left out, and when the new one took each.</param>
    public static FixBlame Decide(Cause cause, RunVerdict old, IReadOnlyDictionary<string, long> gaps)
    {
        var (severity, seen) = (CauseGravity.Of(cause), new Tally(1, 1));
        var same = old.Causes.Where(one => old.Verdict == Verdict.Invalid && one.Signature == cause.Signature).ToList();
        var passed = gaps.Where(gap => gap.Value <= (cause.Time ?? long.MaxValue)).Select(gap => gap.Key).ToList();

        // A cause that a listed bug explains in the old build is no match, since that bug may be the one to fix.
        if (same.Exists(one => !CauseIdentity.IsCovered(one) && CauseGravity.Of(one) <= severity
            && !Rule.IsFarMoreDamage(cause.Violations, one.Violations, isListed: true)))
            return Ask(seen, isExcused: false, "also in the old build");
        if (same is not [] || passed is [])
            return Ask(theirs: null, isExcused: false, "not in the old build");
        var words = $"reached only now, since the old build cannot take {string.Join(", ", passed)}";
        return Ask(severity == Severity.Grave ? null : default(Tally), isExcused: true, words);

        // If the old build has no usable trial, the new one is judged as if it had no base.
        FixBlame Ask(Tally? theirs, bool isExcused, string what) => new(
            ExitTable.Decide(
                Rule.Decide(new(severity, Standard.Run, seen, theirs)),
                severity,
                theirs is null ? Reference.None : Reference.Base,
                isExcused: isExcused),
            $"{cause.What}: {what}");
    }
}
