using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

/// <summary>A new cause's class, with the words in which reports give it.</summary>
/// <param name="LastGood">What reports call the last good build.</param>
internal sealed record SortedCause(Ruling Ruling, Severity Severity, string LastGood, ImmutableArray<Retrial> Trials)
{
    /// <summary>The best verdict that the campaign can have with this cause.</summary>
    public Verdict Verdict => FindingVerdicts.OfSorted(Ruling, Severity);

    public CauseClass Class => (Verdict, Ruling) switch
    {
        (Verdict.Invalid, _) => Severity == Severity.Grave ? CauseClass.Grave : CauseClass.Regression,
        (Verdict.Unknown, _) => CauseClass.Undecided,
        (_, Ruling.Once) => CauseClass.SeenOnce,
        _ => CauseClass.OldBug,
    };

    public bool IsRegression => Ruling == Ruling.Worse && !Trials.IsEmpty;

    public bool IsOld => Ruling == Ruling.Alike;

    public string Label => Class switch
    {
        CauseClass.Grave when IsOld => "old bug, but grave",
        CauseClass.Grave when !IsRegression => "grave, and may be old or new",
        CauseClass.Grave or CauseClass.Regression => $"regression since {LastGood}",
        CauseClass.OldBug => "old bug, newly seen",
        CauseClass.SeenOnce => "seen once",
        _ => "may be old or new",
    };

    public IEnumerable<string> Notes => (Class, Trials) switch
    {
        (CauseClass.Grave, _) when Trials.Any(trial => trial.Result.IsGrave) =>
            ["In a repeat it exposed or lost data, so it fails until it is fixed or listed."],
        (CauseClass.Grave, _) =>
            ["Exposed, lost or unreadable data and violations of consistency fail until they are fixed or listed."],
        (_, []) => [$"It was not tried on {LastGood}."],
        _ => Trials.Select(trial => trial.Describe(LastGood)).Distinct(StringComparer.Ordinal),
    };
}
