namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>Puts the input of a change, which is a phase and the faults before it, into plain words.</summary>
internal static class InputText
{
    private const string Phase = "phase ", After = "after ";

    private static readonly Dictionary<char, string> Phases = new()
    {
        ['G'] = "with two Raft groups",
        ['P'] = "with a leader and a learner",
        ['V'] = "with two voters",
        ['W'] = "with two voters and two Raft groups",
        ['T'] = "with three voters",
        ['N'] = "before the bootstrap",
        ['B'] = "after the bootstrap",
        ['S'] = "after the storage cutover",
        ['R'] = "after the raft cutover",
    };

    public static bool HasPhase(string item) => item.StartsWith(Phase, StringComparison.Ordinal);

    public static string Describe(string item)
    {
        var isPhase = item.Split(", ").ToLookup(HasPhase);
        var isPast = isPhase[true].SelectMany(part => part[Phase.Length..]).Select(Phases.GetValueOrDefault)
            .OfType<string>().Concat(isPhase[false].Select(part => $"{After}\"{DescribeStep(part)}\""))
            .ToLookup(words => words.StartsWith(After, StringComparison.Ordinal));
        string[] past = isPast[true].Select(words => words[After.Length..]).ToArray() switch
        {
            [] => [],
            [var only] => [After + only],
            [.. var first, var last] => [$"{After}{string.Join(", ", first)} and {last}"],
        };
        return string.Join(", ", isPast[false].Concat(past));
    }

    private static string DescribeStep(string name)
    {
        try
        {
            // An item does not name the step whose files are put back.
            var words = LifeSteps.Find(name).Meaning;
            return words.EndsWith(" of step", StringComparison.Ordinal) ? $"{words[..^4]}an earlier step" : words;
        }
        catch (FormatException)
        {
            return name;
        }
    }
}
