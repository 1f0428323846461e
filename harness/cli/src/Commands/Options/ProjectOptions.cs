using System.CommandLine;
using System.CommandLine.Parsing;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>
/// Appends the project file's keys to the command line as options. Stays attached to the parse result, to distinguish
/// them from options that the user typed.
/// </summary>
internal sealed class ProjectOptions(ProjectFile file, IReadOnlyList<ProjectEntry> supplied) : ParserConfiguration
{
    public const string OptionName = "--project";
    private const string StoreOption = "--store";

    /// <summary>The commands that print the project file's path first.</summary>
    private static readonly string[] AnnouncingCommands =
        ["rollout", "scenario", "campaign", "repro", "twins", "shrink", "judge", "approve", "instrument"];

    /// <summary>The commands that read the project file silently, because their output may be a document.</summary>
    private static readonly string[] SilentCommands =
        ["explain", "known-issue", "formats", "serve", "trends", "prune", "archive", "doctor", "affected"];

    /// <summary>A replay command spells out the other keys, since a campaign's parts add to their values.</summary>
    private static readonly string[] RecordedKeys =
        ["node-binary", "image", "known-issues", "accept-known", ProjectKey.DropKnown];

    private ProjectFile Source => file;

    private IReadOnlyList<ProjectEntry> Supplied => supplied;

    public static void Install(RootCommand root)
    {
        foreach (var command in root.Subcommands.Where(one => AnnouncingCommands.Contains(one.Name) || SilentCommands.Contains(one.Name)))
        {
            command.Add(new Option<string?>(OptionName)
            {
                Description = $"The project file, or {ProjectFile.None}. Options override it. "
                    + $"[default: the nearest {ProjectFile.Name}, from this folder upwards]",
                HelpName = "file",
            });
        }
    }

    /// <summary>Whether the user typed an option, as opposed to its default or the project file.</summary>
    public static bool IsOnCommandLine(ParseResult parsed, Option option) =>
        parsed.GetResult(option) is { Implicit: false } given
        && CountSupplied(parsed, option) is var count && (count == 0 || given.Tokens.Count > count);

    /// <summary>The values of an option without those that the project file has added.</summary>
    public static string[] ListTyped(ParseResult parsed, Option<string[]> option) =>
        [.. (parsed.GetValue(option) ?? []).SkipLast(CountSupplied(parsed, option))];

    public static ProjectFile? FindSource(ParseResult parsed) => (parsed.Configuration as ProjectOptions)?.Source;

    /// <summary>Adds the project file and what it has supplied, so that a replay command need only name it.</summary>
    public static RunSubject RecordIn(RunSubject subject, ParseResult parsed) => subject with
    {
        OfProject = parsed.Configuration is ProjectOptions project
            ? [
                $"{OptionName}={project.Source.FullName}",
                .. project.Supplied.Where(entry => RecordedKeys.Contains(entry.Key.Name))
                    .SelectMany(entry => entry.Values, (entry, value) => $"{entry.Key.Option}={value}"),
            ]
            : IsGiven(parsed, OptionName) ? [$"{OptionName}={ProjectFile.None}"] : null,
    };

    /// <summary>Parses a correct command line again, with what the project file adds to it.</summary>
    public static ParseResult Apply(ParseResult parsed, string[] args)
    {
        if (FindFile(parsed) is not { } path)
            return parsed;
        var project = ProjectFile.Read(path);
        var entries = project.Entries.Where(entry => entry.Key.Option != StoreOption && Applies(entry.Key, parsed))
            .ToList();
        var end = args.TakeWhile(word => word != "--").Count();
        string[] words =
        [
            .. args[..end],
            .. entries.SelectMany(entry => entry.Values, (entry, value) => $"{entry.Key.Option}={value}"),
            .. NameStore(project, parsed),
            .. args[end..],
        ];
        var completed = parsed.RootCommandResult.Command.Parse(words, new ProjectOptions(project, entries));
        return completed.Errors.Count == 0
            ? completed
            : throw new BadInputException($"{path}: {ParseErrorText.Of(completed)}");
    }

    /// <summary>Returns the output line that names the project file, or null if none is printed.</summary>
    public static string? Announce(ParseResult parsed) =>
        parsed.Configuration is ProjectOptions project && AnnouncingCommands.Contains(parsed.CommandResult.Command.Name)
            ? ErrorLine.Of($"project {Path.GetRelativePath(".", project.Source.FullName)}")
            : null;

    /// <summary>Appends the project file's path and line to an error about one of its values.</summary>
    public static string Locate(ParseResult parsed, string error)
    {
        var words = error.Split([' ', '\'', '"', ',', ';']).Select(word => word.TrimEnd(':', '.'))
            .ToHashSet(StringComparer.Ordinal);
        if (FindSource(parsed) is { } source && new FixedBugFolder(source.Folder) is var folder
            && folder.ListIds().Find(words.Contains) is { } id)
            return $"{error} (it is recorded in {folder.Locate(id)})";
        return parsed.Configuration is ProjectOptions project
            && project.Supplied.FirstOrDefault(one => words.Overlaps(one.Values.Add(one.Key.Option))) is { } entry
            ? $"{error} (\"{entry.Key.Name}\" is set in {project.Source.FullName}:{entry.Line})"
            : error;
    }

    private static int CountSupplied(ParseResult parsed, Option option) => (parsed.Configuration as ProjectOptions)
        ?.Supplied.FirstOrDefault(entry => entry.Key.Option == option.Name)?.Values.Length ?? 0;

    private static string? FindFile(ParseResult parsed)
    {
        if (parsed.Action != parsed.CommandResult.Command.Action || !Has(parsed, OptionName))
            return null;
        if (parsed.GetValue<string?>(OptionName) is { } named)
            return named == ProjectFile.None ? null : named;

        // A checkout is built as its own project says, wherever the command runs.
        var start = parsed.CommandResult.Command.Name == "instrument" ? parsed.GetValue<string>("--source") : null;
        var found = ProjectFile.Find(start is [_, ..] ? start : ".");

        // A campaign, a scenario or a list may have been given this name.
        return parsed.Tokens.Any(token => File.Exists(token.Value) && Path.GetFullPath(token.Value) == found)
            ? null
            : found;
    }

    private static bool Applies(ProjectKey key, ParseResult parsed)
    {
        var command = parsed.CommandResult.Command.Name;
        var campaign = command == "campaign" ? parsed.GetValue<string>("campaign") : null;
        var isInScope = key.Scope switch
        {
            ProjectScope.Comparison when command is "approve" or "judge" => true,
            ProjectScope.Comparison => IsGiven(parsed, "--against") && campaign is null or "pull-request",
            ProjectScope.NightlyAndGate => campaign is "nightly" or "gate",
            ProjectScope.Gate => campaign == "gate",
            _ => true,
        };
        return isInScope && Has(parsed, key.Option) && (key.IsCumulative || !IsGiven(parsed, key.Option))
            && !key.YieldsTo.Any(one => IsGiven(parsed, one));
    }

    /// <summary>
    /// Returns arguments that select the project's run store or latest run, whichever folder of the checkout the
    /// command runs in.
    /// </summary>
    private static string[] NameStore(ProjectFile project, ParseResult parsed)
    {
        var store = project.Store;
        if (Path.GetRelativePath(".", store) is var relative && char.IsLetter(relative[0]))
            store = relative;
        if (Has(parsed, StoreOption))
            return IsGiven(parsed, StoreOption) ? [] : [$"{StoreOption}={store}"];
        var namesRun = parsed.CommandResult.Children.OfType<ArgumentResult>().Any(given => given.Tokens.Count > 0);
        return parsed.CommandResult.Command.Name switch
        {
            _ when namesRun || IsGiven(parsed, "--shipped") || IsGiven(parsed, "--fixed") => [],
            "archive" => [store],
            "judge" or "explain" or "shrink" or "known-issue" or "formats" => [$"{store}/latest"],
            _ => [],
        };
    }

    private static bool Has(ParseResult parsed, string option) =>
        parsed.CommandResult.Command.Options.Any(known => known.Name == option);

    private static bool IsGiven(ParseResult parsed, string option) =>
        parsed.CommandResult.Children.OfType<OptionResult>()
            .Any(given => !given.Implicit && given.Option.Name == option);
}
