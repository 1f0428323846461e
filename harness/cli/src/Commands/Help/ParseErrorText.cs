using System.CommandLine;
using System.CommandLine.Parsing;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Cli.Commands.Help;

/// <summary>Formats command-line errors as one line with a remedy, avoiding the parser's .NET type names.</summary>
internal static class ParseErrorText
{
    /// <param name="parsed">A command line with at least one error.</param>
    public static string Of(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        if (command.Subcommands.Count > 0 && command.Action is null)
            return $"{Commands(command, parsed.UnmatchedTokens)} See '{HelpOf(parsed)}'.";
        var reason = FindMisspeltOption(parsed) ?? FindStrayOption(parsed) ?? Reason(parsed.Errors[0]);
        return $"{reason} See '{HelpOf(parsed)}'.";
    }

    /// <summary>Describes an unknown option that the parser has taken for a path; null if there is none.</summary>
    public static string? FindStrayOption(ParseResult parsed) =>
        parsed.Errors.Count > 0 || parsed.Action != parsed.CommandResult.Command.Action
        || parsed.Tokens.Any(token => token.Type == TokenType.DoubleDash)
        || parsed.CommandResult.Command.Name == "instrument"
            ? null
            : parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(argument => argument.Tokens)
                .Where(token => token.Value is ['-', '-', ..] && !Path.Exists(token.Value))
                .Select(token =>
                    ErrorLine.Of($"{token.Value} is not an option of {parsed.CommandResult.Command.Name}."))
                .FirstOrDefault();

    /// <summary>
    /// Describes a misspelled option, or returns null. The parser may take it for an argument and blame the next word.
    /// </summary>
    private static string? FindMisspeltOption(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        var options = command.Options.Select(option => option.Name).ToList();
        var errors =
            from word in parsed.CommandResult.Children.OfType<ArgumentResult>()
                .SelectMany(argument => argument.Tokens, (_, token) => token.Value).Concat(parsed.UnmatchedTokens)
            let name = word.Split('=')[0]
            where name.StartsWith('-') && !options.Contains(name)
            let hint = NameHint.Suggest(name, options)
            where hint is not null
            select ErrorLine.Of($"{name} is not an option of {command.Name}: {hint}");
        return errors.FirstOrDefault();
    }

    private static string Commands(Command command, IReadOnlyList<string> unmatched)
    {
        if (unmatched is [var typed, ..] && NameHint.Suggest(typed, command.Subcommands.Select(one => one.Name)) is { } hint)
            return ErrorLine.Of($"{typed} is not a command of {NameOf(command)}: {hint}");
        var known = string.Join(", ", command.Subcommands.Select(subcommand => subcommand.Name)
            .Where(name => command is not RootCommand || RootHelp.IsEveryday(name)));
        return unmatched is [var first, ..] ? $"{first} is not a command of {NameOf(command)}: use {known}." : $"{NameOf(command)} needs a command: use {known}.";
    }

    private static string Reason(ParseError error) =>
        error.SymbolResult is OptionResult { Option: var option, Tokens: [.., var token] } && KindOf(option) is { } kind
            ? $"{option.Name} {token.Value} is not {kind}."
            : ErrorLine.Of(error.Message);

    /// <summary>Describes an option's expected value, such as "a whole number"; null for strings.</summary>
    private static string? KindOf(Option option) =>
        option.HelpName == SecondsOption.HelpName ? "a time such as 90, 90s or 2m" : KindOf(option.ValueType);

    private static string? KindOf(Type type) => Type.GetTypeCode(Nullable.GetUnderlyingType(type) ?? type) switch
    {
        TypeCode.Int32 => "a whole number",
        TypeCode.UInt64 => "a whole number from 0 to 2^64 - 1",
        TypeCode.Double => "a number",
        _ => null,
    };

    private static string NameOf(Command command) => command is RootCommand ? Executable.Name : command.Name;

    private static string HelpOf(ParseResult parsed)
    {
        var names = new List<string>();
        for (var result = parsed.CommandResult; result.Parent is CommandResult parent; result = parent)
            names.Insert(0, result.Command.Name);
        return string.Join(' ', [Executable.Name, .. names, "--help"]);
    }
}
