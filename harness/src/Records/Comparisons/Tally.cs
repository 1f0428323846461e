namespace Elastickv.Jepsen.Harness.Records.Comparisons;

/// <summary>How often a failure cause occurred on one build.</summary>
/// <param name="Shown">The runs that showed it.</param>
/// <param name="Runs">The runs that showed it or reached its trigger.</param>
/// <param name="Findings">The median number of its findings in the runs that showed it.</param>
internal readonly record struct Tally(int Shown, int Runs, int Findings)
{
    public override string ToString() => $"{Shown} of {Runs}";
}
