namespace Elastickv.Jepsen.Checker.Verdicts.Rulings;

/// <summary>How often one build showed a finding.</summary>
/// <param name="Shown">The trials that showed it.</param>
/// <param name="Runs">The trials that showed it or could have. Void ones are left out.</param>
/// <param name="Findings">The median number of its violations in the runs that showed it.</param>
internal readonly record struct Tally(int Shown, int Runs, int Findings = 0)
{
    public static Tally Count<T>(IReadOnlyCollection<T> trials, Func<T, bool> shows) =>
        new(trials.Count(shows), trials.Count);

    public Tally Add(bool shows) => Add(new Tally(shows ? 1 : 0, 1));

    public Tally Add(Tally more) => new(Shown + more.Shown, Runs + more.Runs, Math.Max(Findings, more.Findings));

    public override string ToString() => $"{Shown} of {Runs}";
}
