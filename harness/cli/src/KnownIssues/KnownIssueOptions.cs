using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.KnownIssues;

/// <summary>The options of every command that judges runs: what is known already, and whether that is accepted.</summary>
internal sealed class KnownIssueOptions
{
    private const string NoList = "none";

    private readonly Option<string[]> _lists = new("--known-issues")
    {
        Description = $"A file of known bugs, '{KnownIssueFile.Shipped}' for the list shipped with the suite, or "
            + $"'{NoList}'. Can be repeated; a later entry replaces an earlier one with the same id. "
            + $"[default: {KnownIssueFile.Name} in this folder, if there is one]",
        HelpName = "list",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string[]> _drop = new("--drop-known")
    {
        Description = "Treats this known issue as fixed: it is neither avoided nor accepted. Can be repeated.",
        HelpName = "id",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<bool> _accept = new("--accept-known") { Description = "Runs whose only causes are known issues are not invalid." };

    public IEnumerable<Option> All => [_lists, _drop, _accept];

    /// <param name="recorded">The options of a stored run, which apply unless a list is named.</param>
    /// <exception cref="BadInputException">A list cannot be read, or lacks an issue that is to be dropped.</exception>
    public KnownIssueChoice Read(ParseResult parsed, RunSubject? recorded = null)
    {
        var named = parsed.GetValue(_lists) ?? [];
        var own = named.Length == 0 ? recorded : null;
        var sources = named.Length > 0
            ? Array.FindAll(named, list => list != NoList || File.Exists(list))
            : FindDefaults(own?.Lists ?? [], parsed.InvocationConfiguration.Error);
        var dropped = (parsed.GetValue(_drop) ?? [])
            .SelectMany(list => list.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
            .ToImmutableArray();
        var accepts = parsed.GetResult(_accept) is { Implicit: false }
            ? parsed.GetValue(_accept)
            : own is { AcceptsKnown: true } && sources.Length > 0;
        if (sources.Length == 0 && (accepts || !dropped.IsEmpty))
        {
            throw new BadInputException($"{(accepts ? _accept.Name : _drop.Name)} needs a list of known issues: "
                + $"name one with --known-issues, or create {KnownIssueFile.Name}.");
        }

        var issues = Combine(sources);
        var ids = issues.ConvertAll(issue => issue.Id);
        if (dropped.FirstOrDefault(id => !ids.Contains(id)) is { } unknown)
            throw new BadInputException($"--drop-known {unknown} is in no list: use one of {string.Join(", ", ids)}.");
        dropped = [.. dropped.Union(own?.DroppedKnownIssues.Where(ids.Contains) ?? [], StringComparer.Ordinal)];
        return new KnownIssueChoice([.. issues.Where(issue => !dropped.Contains(issue.Id))], accepts)
        {
            Sources = [.. sources.Select(source => source == KnownIssueFile.Shipped ? source : Path.GetFullPath(source))],
            Dropped = dropped,
        };
    }

    /// <summary>A run's own lists, as far as this machine has them, and the one in the working directory.</summary>
    private static string[] FindDefaults(ImmutableArray<string> own, TextWriter error)
    {
        var found = own.RemoveAll(list => list != KnownIssueFile.Shipped && !File.Exists(list));
        foreach (var missing in own.Except(found, StringComparer.Ordinal))
            error.WriteLine(ErrorLine.Of($"Warning: the run's list {missing} is missing: name it with --known-issues."));
        return File.Exists(KnownIssueFile.Name) && !found.Contains(Path.GetFullPath(KnownIssueFile.Name))
            ? [.. found, KnownIssueFile.Name]
            : [.. found];
    }

    public static List<KnownIssue> Combine(string[] sources)
    {
        try
        {
            var lists = KnownIssueFile.ReadAll(sources);
            foreach (var (list, source) in lists.Zip(sources).Where(pair => pair.Second != KnownIssueFile.Shipped))
            {
                IssuePromises.CheckNames(list, source);
                KnownIssueValidator.CheckNames(list, source, IssueScenarios.AllowedIn(list), FaultCatalogue.All);
                QuarantineNames.Check(list, source);
                Misspellings.Check(list, source);
            }

            var byId = lists.SelectMany(list => list).GroupBy(issue => issue.Id, StringComparer.Ordinal);
            return [.. byId.Select(versions => versions.Last())];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            var files = string.Join(" or ", sources.Where(source => source != KnownIssueFile.Shipped));
            throw new BadInputException($"--known-issues {files} cannot be read: {exception.Message}", exception);
        }
    }
}
