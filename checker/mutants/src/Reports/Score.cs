namespace Elastickv.Jepsen.Mutants.Reports;

/// <summary>The mutation score: noticed mutants among all that were tried. Equivalent ones count against it like any other survivor.</summary>
internal sealed record Score(int Noticed, int Tried, int Population)
{
    private const double Z = 1.96;

    public double Share => (double)Noticed / Tried;

    /// <summary>Where the score of the population lies with a confidence of 95 % (Wilson 1927); a point if all were tried.</summary>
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

    /// <summary>A sample fails only if chance cannot explain it.</summary>
    public bool Keeps(double bar) => Interval.High >= bar;

    public override string ToString() =>
        FormattableString.Invariant($"{Share * 100:0.0} %") + (Tried < Population ? FormattableString.Invariant($" ({Interval.Low * 100:0.0} to {Interval.High * 100:0.0})") : "");
}
