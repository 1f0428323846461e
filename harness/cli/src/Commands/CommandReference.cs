using System.CommandLine;
using System.Globalization;
using Elastickv.Jepsen.Cli.Commands.Help;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary>Formats the command tree as a Markdown page, so that the manual cannot differ from the help.</summary>
internal static class CommandReference
{
    private const string Program = "elastickv-jepsen";

    public static string Format(Command root)
    {
        var described = new Dictionary<string, string>(StringComparer.Ordinal);
        var index = RootHelp.Groups.Select(group =>
            $"| {group.Title} | {string.Join(", ", group.Commands.Select(command => Link(command.Name)))} |");
        var sections = RootHelp.Groups.SelectMany(group => group.Commands)
            .Select(listed => root.Subcommands.Single(command => command.Name == listed.Name))
            .SelectMany(command => FormatCommand(command, command.Name, described));
        return $"""
            # Command reference

            <!-- Generated from the options by `make docs`. Do not edit. -->

            Look up a command or an option here, or ask the program:

                {Program} shrink --help-all

            In a clone, the make targets take most options as variables: `make rollout TIME_LIMIT=60` passes
            `--time-limit 60`. `make help` lists the targets. For exit codes, see [verdicts.md](verdicts.md#exit-codes).
            In elastickv's checkout, read `jepsen-store` for the default folder `store`.

            | task | commands |
            |---|---|
            {string.Join('\n', index)}

            {string.Join("\n\n", sections)}

            """;
    }

    /// <param name="described">For each row so far, the command that had it first. Later commands link there.</param>
    private static IEnumerable<string> FormatCommand(Command command, string name, Dictionary<string, string> described)
    {
        var options = command.Options.Where(option => !option.Hidden)
            .ToLookup(option => described.TryAdd(FormatRow(option), name) ? name : described[FormatRow(option)],
                StringComparer.Ordinal);
        string[] rows = [.. command.Arguments.Select(FormatRow), .. options[name].Select(FormatRow)];

        yield return $"## {name}";
        yield return Escape(command.Description);
        if (rows.Length > 0)
            yield return $"| name | meaning |\n|---|---|\n{string.Join('\n', rows)}";
        foreach (var shared in options.Where(group => group.Key != name))
            yield return $"As for {Link(shared.Key)}: {string.Join(", ", shared.Select(one => $"`{one.Name}`"))}.";
        if (command is DetailedCommand { Details: var details })
            yield return $"```text\n{NameProgram(details).Trim()}\n```";
        foreach (var part in command.Subcommands.SelectMany(sub => FormatCommand(sub, $"{name} {sub.Name}", described)))
            yield return part;
    }

    private static string FormatRow(Argument argument) => FormatRow(
        argument.Name.ToUpperInvariant() + (argument.Arity.MaximumNumberOfValues > 1 ? "…" : ""),
        argument.Description,
        argument.HasDefaultValue ? argument.GetDefaultValue() : null);

    private static string FormatRow(Option option) => FormatRow(
        option.ValueType == typeof(bool)
            ? option.Name
            : $"{option.Name} {option.HelpName?.ToUpperInvariant() ?? "VALUE"}",
        option.Description + (option.Required ? " Required." : ""),
        option.HasDefaultValue ? option.GetDefaultValue() : null);

    /// <summary>Formats a table row, omitting a default that is an absolute, machine-specific path.</summary>
    private static string FormatRow(string syntax, string? description, object? defaultValue)
    {
        var value = defaultValue switch
        {
            bool => null,
            string path when path == RunArgument.Latest => "the last one",
            string[] words => string.Join(' ', words),
            _ => Convert.ToString(defaultValue, CultureInfo.InvariantCulture),
        };
        var suffix = string.IsNullOrEmpty(value) || Path.IsPathRooted(value) ? "" : $" [default: {value}]";
        return $"| `{syntax.Replace("|", @"\|", StringComparison.Ordinal)}` | {Escape(description + suffix)} |";
    }

    private static string Link(string name) => $"[`{name}`](#{name.Replace(' ', '-')})";

    private static string NameProgram(string text) => text.Replace(Executable.Name, Program, StringComparison.Ordinal);

    private static string Escape(string? text) => string.Concat(NameProgram(text ?? "").ReplaceLineEndings(" ")
        .Select(letter => letter is '|' or '*' or '<' or '\\' ? $"\\{letter}" : $"{letter}"));
}
