using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>An optional setting of the node. A plan stores the whole row, so its replay needs no table.</summary>
internal sealed record SettingRow
{
    private const int MaxFileName = 100;

    public required string Name { get; init; }

    public ImmutableArray<string> Args { get; init; } = [];

    public ImmutableSortedDictionary<string, string> Env { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>The texts of files by name. In an argument, <c>${files}</c> stands for their folder.</summary>
    public ImmutableSortedDictionary<string, string> Files { get; init; } =
        ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Whether the setting must be applied to all nodes or none.</summary>
    public bool AllNodes { get; init; }

    /// <summary>The minimum number of Raft groups for the setting to be chosen at random.</summary>
    public int MinGroups { get; init; }

    /// <summary>A regular expression for a log line that confirms that the setting is active.</summary>
    public string? Log { get; init; }

    /// <summary>A regular expression for a metrics line that confirms that the setting is active.</summary>
    public string? Metric { get; init; }

    /// <summary>A description of the guarantee that the setting weakens.</summary>
    public string? Weakens { get; init; }

    /// <summary>Regular expressions for the errors that the setting permits, each with its meaning.</summary>
    public ImmutableSortedDictionary<string, ErrorMeaning> Allows { get; init; } =
        ImmutableSortedDictionary<string, ErrorMeaning>.Empty;

    /// <summary>The nodes to which a plan applies the setting; empty for all.</summary>
    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>The names of the flags and variables that the setting assigns.</summary>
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
