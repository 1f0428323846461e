using System.CommandLine;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.KnownIssues;

/// <summary>The options of every command that judges runs: what is known already, and whether that is accepted.</summary>
internal sealed class KnownIssueOptions
{
    private readonly Option<string?> _file = new("--known-issues") { Description = $"A file of known bugs, or '{KnownIssueFile.Shipped}' for the list shipped with the suite. Runs avoid them and label the causes that match. [default: {KnownIssueFile.Name} in this folder, if there is one]" };
    private readonly Option<bool> _accept = new("--accept-known") { Description = "Runs whose only causes are known issues are not invalid." };

    public IEnumerable<Option> All => [_file, _accept];

    /// <exception cref="BadInputException">The file is named and cannot be read.</exception>
    public KnownIssueChoice Read(ParseResult parsed)
    {
        var file = parsed.GetValue(_file) ?? (File.Exists(KnownIssueFile.Name) ? KnownIssueFile.Name : null);
        var accepts = parsed.GetValue(_accept);
        if (file is null)
            return accepts ? throw new BadInputException($"--accept-known needs a list of known issues: name one with --known-issues, or create {KnownIssueFile.Name}.") : KnownIssueChoice.Nothing;
        try
        {
            var isShipped = file == KnownIssueFile.Shipped;
            var issues = isShipped ? KnownIssueFile.ReadShipped() : KnownIssueFile.Read(file);
            if (!isShipped)
                KnownIssueValidator.CheckNames(
                    issues,
                    file,
                    [.. ScenarioCatalogue.All.Select(scenario => scenario.Name)],
                    FaultCatalogue.All);
            return new KnownIssueChoice(issues, accepts) { Source = isShipped ? file : Path.GetFullPath(file) };
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"--known-issues {file} cannot be read: {exception.Message}", exception);
        }
    }
}
