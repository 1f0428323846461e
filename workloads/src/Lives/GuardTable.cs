using System.Collections.Immutable;
using Elastickv.Jepsen.Workloads.Tampering;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The guard cases: kinds of bad or awkward input, crossed with the phases of the rollout.</summary>
/// <remarks>Each case is a life. The rows are in <c>guards.txt</c>, which also explains their form.</remarks>
internal static class GuardTable
{
    private static readonly Lazy<ImmutableArray<GuardCase>> Parsed = new(Read);

    /// <summary>
    /// The cases, with the first of every row before any second, so that a short run meets every row. A case that
    /// two rows have belongs to the first.
    /// </summary>
    public static ImmutableArray<GuardCase> Cases => Parsed.Value;

    /// <summary>The names of the steps that the rows take.</summary>
    public static IEnumerable<string> Steps => ReadRows().Concat(ReadRows(FeatureLives.Table)).SelectMany(Braces.Expand)
        .SelectMany(text => text.Split(',', StringSplitOptions.TrimEntries).Skip(1)).Distinct(StringComparer.Ordinal);

    /// <summary>
    /// Returns the life that reaches a phase such as <c>BSR</c>. It ends with a write, which avoids U-05.
    /// </summary>
    public static Life ParsePhase(string letters) => Life.Parse(string.Join(", ", (IEnumerable<string>)
    [
        letters[0] switch
        {
            'G' => Life.Groups,
            'P' => Life.Pair,
            'V' => Life.Voters,
            'W' => Life.VoterGroups,
            'T' => Life.ThreeVoters,
            _ => Life.Lone,
        },
        .. letters.Select(letter => letter switch
        {
            'B' => "bootstrap",
            'S' => "enable-storage",
            'R' => "enable-raft",
            'C' => "snapshot",
            'E' => "restart-follower",
            'K' => "rotate-storage, rotate-raft",
            _ => null,
        }).OfType<string>(),
        .. letters[0] is 'P' or 'V' or 'W' or 'T' ? [] : (string[])["write"],
    ]));

    public static IEnumerable<string> ReadRows(string table = "guards.txt")
    {
        using var file = new StreamReader(typeof(GuardTable).Assembly.GetManifestResourceStream(table)!);
        return file.ReadToEnd().Replace(",\n  ", ", ", StringComparison.Ordinal).Split('\n')
            .Where(line => line is not ("" or ['#', ..]));
    }

    private static ImmutableArray<GuardCase> Read() =>
    [
        .. ReadRows().SelectMany(row => Braces.Expand(row).Index())
            .Select(one => (one.Index, Case: Create(one.Item.Split(' ', StringSplitOptions.RemoveEmptyEntries))))
            .DistinctBy(one => one.Case.Text, StringComparer.Ordinal).OrderBy(one => one.Index).Select(one => one.Case),
    ];

    public static GuardCase Create(string[] words)
    {
        var text = string.Join(' ', words[1..]).Replace(" ,", ",", StringComparison.Ordinal);
        var steps = text.Split(", ");
        var phase = ParsePhase(steps[0]);
        var start = steps[0].EndsWith('+') || phase.IsPair ? phase : phase.Then("stop");
        return new(words[0], text, phase, steps.Skip(1).Aggregate(start, (life, step) => life.Then(step)));
    }
}
