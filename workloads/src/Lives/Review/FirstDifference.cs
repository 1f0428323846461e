namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>Names the first step of a life at which the builds differ, which is often the bug itself.</summary>
internal static class FirstDifference
{
    private const int MaxFacts = 2;

    /// <param name="steps">The trials of the life's steps, in order. Those that showed nothing may be null.</param>
    /// <returns>Null if the builds do not differ, as without a base.</returns>
    public static string? Describe(IEnumerable<LifeTrial?> steps) => (
        from trial in steps.OfType<LifeTrial>()
        where trial is { Differs: true, Missed: null }
        from field in LifeOutcome.Fields.Where(trial.DiffersIn).OrderBy(name => name == LifeOutcome.Violations)
        let old = trial.Base![field].Except(trial.Candidate[field], StringComparer.Ordinal).ToList()
        let now = trial.Candidate[field].Except(trial.Base![field], StringComparer.Ordinal).ToList()
        select $"first difference: step {trial.Life.Depth}, {field}: {Contrast(old, now)}").FirstOrDefault();

    private static string Contrast(List<string> old, List<string> now) =>
        old is [var was, ..] && now is [var found, ..]
        && was.Split(": ", 2) is [var name, var before] && found.Split(": ", 2) is [var same, var after] && name == same
            ? $"{name} {Spell(before)} -> {Spell(after)}"
            : $"{Join(old)} -> {Join(now)}";

    private static string Spell(string value) => value switch { "True" => "true", "False" => "false", _ => value };

    private static string Join(List<string> facts) =>
        string.Join("; ", facts.Take(MaxFacts).DefaultIfEmpty("(absent)"));
}
