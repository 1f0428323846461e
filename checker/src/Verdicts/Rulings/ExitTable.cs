namespace Elastickv.Jepsen.Checker.Verdicts.Rulings;

/// <summary>Gives a ruling its verdict, and so its exit code. docs/verdicts.md prints the table.</summary>
internal static class ExitTable
{
    /// <param name="isListed">Whether an accepted open bug covers the finding.</param>
    /// <param name="isExcused">
    /// Whether an approval, a fix, or a safer or new behaviour speaks for this very finding.
    /// </param>
    public static Verdict Decide(
        Ruling ruling, Severity severity, ComparedWith comparedWith, bool isListed = false, bool isExcused = false) =>
        (ruling, severity, comparedWith) switch
        {
            (Ruling.Absent, _, _) => Verdict.Valid,
            _ when isExcused && MayBeExcused(severity) => Verdict.Valid,
            (Ruling.Worse, _, _) => Verdict.Invalid,
            (Ruling.Alike or Ruling.Once, _, _) when isListed => Verdict.Valid,
            (_, Severity.Grave, ComparedWith.LastGood) => Verdict.Invalid,
            (Ruling.Undecided, _, _) => Verdict.Unknown,
            (_, _, ComparedWith.None) => Verdict.Invalid,
            (Ruling.Once, Severity.Grave or Severity.Outage, _) => Verdict.Unknown,
            _ => Verdict.Valid,
        };

    public static bool MayBeExcused(Severity severity) => severity >= Severity.WrongAnswer;

    public static Severity Classify(Harm harm) => harm switch
    {
        Harm.LosesData or Harm.ExposesData or Harm.Inconsistent => Severity.Grave,
        Harm.WrongAnswer or Harm.Minor => Severity.WrongAnswer,
        _ => Severity.Outage,
    };
}
