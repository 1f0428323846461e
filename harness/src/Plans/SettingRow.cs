using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>An optional setting of the node. A plan stores the whole row, so its replay needs no table.</summary>
internal sealed record SettingRow
{
    private const int MaxFileName = 100;

    public required string Name { get; init; }

    /// <summary>Arguments for the node's command line.</summary>
    public ImmutableArray<string> Args { get; init; } = [];

    /// <summary>Variables for the node's environment.</summary>
    public ImmutableSortedDictionary<string, string> Env { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>The texts of files by name. In an argument, <c>${files}</c> stands for their folder.</summary>
    public ImmutableSortedDictionary<string, string> Files { get; init; } =
        ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Whether the nodes of a cluster must agree on it.</summary>
    public bool AllNodes { get; init; }

    /// <summary>It is drawn only with so many Raft groups.</summary>
    public int MinGroups { get; init; }

    /// <summary>A regular expression for a line of the node's log that shows it to be in effect.</summary>
    public string? Log { get; init; }

    /// <summary>The same for a line of the node's metrics.</summary>
    public string? Metric { get; init; }

    /// <summary>What a correct node gives up with it, for people.</summary>
    public string? Weakens { get; init; }

    /// <summary>Regular expressions for the errors that it makes lawful, each with its meaning.</summary>
    public ImmutableSortedDictionary<string, ErrorMeaning> Allows { get; init; } =
        ImmutableSortedDictionary<string, ErrorMeaning>.Empty;

    /// <summary>In a plan, the nodes that have it; empty for all.</summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>The flags and variables that it sets.</summary>
    internal IEnumerable<string> Knobs => Args.Select(FlagOf).Concat(Env.Keys);

    public static string FlagOf(string argument) => argument.Split('=')[0].TrimStart('-');

    public static Regex Compile(string pattern) => UserPatterns.Get(pattern, RegexOptions.Multiline);

    /// <exception cref="PlanException">A field is wrong.</exception>
    public void Validate()
    {
        if (string.IsNullOrWhiteSpace(Name) || (Args.IsEmpty && Env.IsEmpty))
            throw new PlanException($"the setting \"{Name}\" is incomplete; give it a name, and args or env.");
        PlanLimits.CheckNodeSettings(Args, Env);
        foreach (var (name, text) in Files)
        {
            if (text is null || name is not [not '.', ..] || name.Length > MaxFileName
                || !name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-' or '_'))
            {
                throw new PlanException(
                    $"the setting {Name} has a wrong file; give it a text and a plain name, such as keys.json.");
            }
        }

        foreach (var pattern in new[] { Log, Metric }.OfType<string>().Concat(Allows.Keys))
        {
            try
            {
                Compile(pattern);
            }
            catch (Exception error) when (error is ArgumentException or NotSupportedException)
            {
                throw new PlanException($"the setting {Name} has a wrong regular expression: {error.Message}", error);
            }
        }
    }
}
