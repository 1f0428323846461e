using System.CommandLine;
using System.Globalization;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Commands.Help;

/// <summary>The help of a command with many options: in groups, the common ones first, and wrapped.</summary>
internal static class CommandHelp
{
    /// <summary>The option count from which help is grouped.</summary>
    public const int ManyOptions = 20;

    private const int Width = 100;
    private const int NameWidth = 28;

    private static readonly (string Title, string[] Options)[] Groups =
    [
        ("Common options",
            ["--node-binary", "--image", "--known-issues", "--accept-known", "--seed", "--time-limit", "--budget", "--store"]),
        ("What to run",
            ["--plan", "--dry-run", "--faults", "--optional-faults", "--generator", "--no-scenarios", "--drop-known",
                "--allow-skip", "--shard", "--jobs"]),
        ("Clients", ["--workload", "--rate", "--concurrency", "--value-size", "--value-shape", "--client"]),
        ("Nodes",
            ["--driver", "--nodes", "--groups", "--node-arg", "--node-env", "--no-encryption", "--kek-service",
                "--admin-binary", "--upgrade-from", "--commit", "--defect", "--engine", "--base-port",
                "--open-ports"]),
        ("Repeating and comparing", ["--repeat", "--against", "--same-answers", "--approved-changes",
            "--bisect", "--cause", "--baseline"]),
    ];

    public static IEnumerable<string> Format(Command command)
    {
        var left = command.Options.Where(option => !option.Hidden).ToList();
        var lines = FormatUsage(command);
        foreach (var (title, names) in Groups)
            Add(title, [.. names.SelectMany(name => left.Where(option => option.Name == name))]);
        Add("Other options", [.. left]);
        return lines;

        void Add(string title, List<Option> options)
        {
            if (options.Count > 0)
                lines.AddRange(["", $"{title}:", .. options.SelectMany(Row)]);
            left.RemoveAll(options.Contains);
        }
    }

    /// <summary>Formats short help: the named options and the first paragraph of the details.</summary>
    public static IEnumerable<string> FormatEveryday(Command command, string[] names)
    {
        var lines = FormatUsage(command);
        var shown = names.SelectMany(name => command.Options.Where(option => option.Name == name)).ToList();
        if (shown.Count > 0)
            lines.AddRange(["", "Options:", .. shown.SelectMany(Row)]);
        if (command is DetailedCommand { Details: var details })
            lines.AddRange(["", details.Split("\n\n")[0]]);
        if (shown.Count < command.Options.Count)
            lines.AddRange(["", $"jepsen.json overrides the defaults. {EverydayHelp.AllOption} shows all options."]);
        return lines;
    }

    private static List<string> FormatUsage(Command command)
    {
        var arguments = string.Concat(command.Arguments.Select(argument => $" {argument.Name.ToUpperInvariant()}"));
        return
        [
            .. Wrap("", command.Description),
            "",
            $"Usage: {Executable.Name} {command.Name}{arguments} [options]",
            .. command.Arguments.SelectMany(argument => Row(argument.Name.ToUpperInvariant(), argument.Description)),
        ];
    }

    private static List<string> Row(Option option)
    {
        var value = option.ValueType == typeof(bool) ? "" : $" {option.HelpName?.ToUpperInvariant() ?? "VALUE"}";
        var usual = option.HasDefaultValue && option.GetDefaultValue() is { } found and not (bool or Array)
            ? string.Create(CultureInfo.InvariantCulture, $" [default: {found}]")
            : "";
        return Row(option.Name + value, option.Description + usual);
    }

    private static List<string> Row(string name, string? text) => Wrap($"  {name}  ".PadRight(NameWidth), text);

    private static List<string> Wrap(string label, string? text) =>
    [
        .. TextLayout
            .Break((text ?? "").Replace(Executable.Name, "elastickv-jepsen", StringComparison.Ordinal), Width - label.Length)
            .Select((line, number) => (number == 0 ? label : new string(' ', label.Length)) + line),
    ];
}
