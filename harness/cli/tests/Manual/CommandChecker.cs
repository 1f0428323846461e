using System.CommandLine;
using System.CommandLine.Parsing;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Manual;

/// <summary>Finds the mistakes in a page's commands without running any of them.</summary>
internal sealed class CommandChecker : IDisposable
{
    /// <summary>The manual's placeholder for the image whose entry point is the suite.</summary>
    private const string SuiteImage = "SUITE_IMAGE";

    /// <summary>Inline code that begins with one of these is a command.</summary>
    private static readonly string[] Programs =
        ["elastickv-jepsen", "elastickv-node", "make", "docker", "dotnet", "git", "tar", "curl", "sha256sum"];

    private readonly Signals _signals = new(CancellationToken.None);
    private readonly RootCommand _root;
    private readonly Dictionary<string, (int Code, string Output)> _dryRuns = new(StringComparer.Ordinal);

    public CommandChecker() => _root = CommandLine.CreateRoot(FaultCatalogue.All, _signals);

    public void Dispose() => _signals.Dispose();

    /// <summary>The commands in a page's running text. A subcommand with a flag needs no program name.</summary>
    public IEnumerable<string> FindInline(ManualPage page)
    {
        foreach (var code in page.InlineCode.Distinct(StringComparer.Ordinal))
        {
            if (ShellCommand.Parse(code).FirstOrDefault() is not { Words.Count: > 1 } command)
                continue;
            if (Programs.Contains(command.Program, StringComparer.Ordinal))
                yield return code;
            else if (command.Words.Any(IsFlag) && _root.Subcommands.Any(known => known.Name == command.Words[0]))
                yield return $"elastickv-jepsen {code}";
        }
    }

    public async Task<List<string>> CheckAsync(ManualPage page)
    {
        var errors = new List<string>();
        foreach (var script in page.Scripts)
            errors.AddRange(await CheckAsync(script, isInline: false));
        foreach (var script in FindInline(page))
            errors.AddRange(await CheckAsync(script, isInline: true));
        return errors;
    }

    private static bool IsFlag(string word) => word.Length > 1 && word[0] == '-';

    private async Task<List<string>> CheckAsync(string script, bool isInline)
    {
        if (await Checkout.RunAsync("bash", "-n", "-c", script) is (not 0, var complaint))
            return [$"{script}: {complaint}"];

        var errors = new List<string>();
        foreach (var command in ShellCommand.Parse(script))
        {
            if (command.IsSuite)
                errors.AddRange(CheckSuite(command, isInline));
            else if (command.Program == "make")
                errors.AddRange(await CheckMakeAsync(command));
            else if (command.Words.SkipWhile(word => word != SuiteImage).ToList() is { Count: > 1 } inContainer)
                errors.AddRange(CheckSuite(command with { Words = inContainer }, isInline));
        }

        return errors;
    }

    /// <summary>Running text may leave out what is required, unless it gives an argument and so looks whole.</summary>
    private IEnumerable<string> CheckSuite(ShellCommand command, bool isInline)
    {
        var parsed = _root.Parse(command.Arguments);

        var isFragment = isInline && (IsFlag(command.Words[^1])
            || !parsed.CommandResult.Children.OfType<ArgumentResult>().Any(argument => argument.Tokens.Count > 0));

        // The parser takes an unknown flag for a file name where a command has files as arguments.
        var misread = parsed.CommandResult.Children.OfType<ArgumentResult>()
            .SelectMany(argument => argument.Tokens).Select(token => token.Value).Where(IsFlag)
            .Except(command.Arguments.SkipWhile(word => word != "--"), StringComparer.Ordinal);
        return parsed.UnmatchedTokens.Concat(misread).Select(word => $"{word} is unknown")
            .Concat(isFragment ? [] : parsed.Errors.Select(error => error.Message))
            .Select(error => $"{command}: {error}");
    }

    private async Task<List<string>> CheckMakeAsync(ShellCommand command)
    {
        var (code, recipe) = await DryRunAsync(command.Arguments);
        if (code != 0)
            return [$"{command}: {recipe}"];

        var errors = ShellCommand.Parse(recipe).Where(line => line.IsSuite)
            .SelectMany(line => CheckSuite(line, isInline: false)).ToList();

        // make accepts any variable, so a variable counts as known only if it changes what the target does.
        foreach (var assignment in command.Arguments.Where(word => word.Contains('=', StringComparison.Ordinal)))
        {
            var name = assignment.Split('=')[0];
            string[] others = [.. command.Arguments.Where(word => word != assignment)];
            if (await DryRunAsync([.. others, $"{name}=probe"]) == await DryRunAsync(others))
                errors.Add($"{command}: {name} has no effect");
        }

        return errors;
    }

    private async Task<(int Code, string Output)> DryRunAsync(string[] arguments)
    {
        var key = string.Join('\0', arguments);
        if (!_dryRuns.TryGetValue(key, out var result))
            _dryRuns[key] = result = await Checkout.RunAsync("make", ["--dry-run", .. arguments]);
        return result;
    }
}
