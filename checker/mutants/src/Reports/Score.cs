namespace Elastickv.Jepsen.Mutants.Reports;

/// <summary>
/// The mutation score: the fraction of tested mutants that were killed. Equivalent mutants count as survivors.
/// </summary>
internal sealed record Score(int Noticed, int Tried, int Population)
{
    private const double Z = 1.96;

    public double Share => (double)Noticed / Tried;

    /// <summary>
    /// The 95 % confidence interval of the score (Wilson 1927); a single point if all mutants were tested.
    /// </summary>
    public (double Low, double High) Interval
    {
        get
        {
            if (Tried == Population)
                return (Share, Share);
            var middle = (Noticed + (Z * Z / 2)) / (Tried + (Z * Z));
            var half = Z / (Tried + (Z * Z)) * Math.Sqrt((Noticed * (1 - Share)) + (Z * Z / 4));
            return (middle - half, middle + half);
        }
    }

    /// <summary>
    /// Checks whether the upper confidence bound reaches <c>bar</c>, so that sampling error alone does not fail a run.
    /// </summary>
    public bool Meets(double bar) => Interval.High >= bar;

    public override string ToString() =>
        FormattableString.Invariant($"{Share * 100:0.0} %") + (Tried < Population ? FormattableString.Invariant($" ({Interval.Low * 100:0.0} to {Interval.High * 100:0.0})") : "");
}
