using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The <c>--known-issues</c>, <c>--drop-known</c> and <c>--accept-known</c> options.</summary>
internal sealed class KnownIssueOptions
{
    private readonly Option<string[]> _lists = new("--known-issues")
    {
        Description = $"A file of known bugs, '{KnownIssueFile.Shipped}' for the list shipped with the suite, or "
            + $"'{KnownIssueLists.NoList}'. Can be repeated; a later entry replaces an earlier one with the same id. "
            + $"[default: {KnownIssueFile.Name} in this folder, if there is one]",
        HelpName = "list",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string[]> _drop = new("--drop-known")
    {
        Description = "Marks this known issue as fixed: it is neither avoided nor accepted, and campaigns test that it "
            + "stays fixed. Adds to the project's key. Can be repeated.",
        HelpName = "id",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<bool> _accept = new("--accept-known") { Description = "Runs whose only causes are known issues are not invalid." };

    private readonly Option<string?> _reproductions = new("--reproductions")
    {
        Description = "A folder of request files (*.txt) that must pass, like those of fixed bugs.",
        HelpName = "folder",
    };

    public IEnumerable<Option> OfLists => [_lists, _drop, _accept];

    public IEnumerable<Option> All => TakesReproductions ? OfLists.Append(_reproductions) : OfLists;

    /// <summary>Whether the command runs regression tests.</summary>
    public bool TakesReproductions { get; init; }

    /// <summary>Whether the built-in known-issue list applies when <c>--known-issues</c> is absent.</summary>
    public bool DefaultsToShipped { get; init; }

    /// <summary>Returns the bugs with which to decide stored lives; null for those with which they ran.</summary>
    public LifeBugs? ReadForLives(ParseResult parsed) =>
        All.Any(option => ProjectOptions.IsOnCommandLine(parsed, option)) && Read(parsed) is var known
            ? new(known.Issues, known.Fixed)
            : null;

    /// <param name="run">A stored run, whose own lists and options apply unless a list is typed.</param>
    /// <exception cref="BadInputException">A list cannot be read, or lacks an issue that is to be dropped.</exception>
    public KnownIssueChoice Read(ParseResult parsed, RunFolder? run = null)
    {
        var own = ProjectOptions.IsOnCommandLine(parsed, _lists) ? null : run?.ReadSubject();
        var current = FindCurrent(parsed);
        if (DefaultsToShipped && parsed.GetValue(_lists) is not [_, ..])
            current = [KnownIssueFile.Shipped, .. current];
        var (sources, later) = own is null
            ? (current, null)
            : Inherit(new RunLists(run!), own.Lists, current, parsed.InvocationConfiguration.Error);
        var dropped = KnownIssueLists.SplitIds(
            own is null ? parsed.GetValue(_drop) ?? [] : ProjectOptions.ListTyped(parsed, _drop));
        var accepts = ProjectOptions.IsOnCommandLine(parsed, _accept)
            ? parsed.GetValue(_accept)
            : (own?.AcceptsKnown ?? parsed.GetValue(_accept)) && sources.Length > 0;
        if (sources.Length == 0 && (accepts || !dropped.IsEmpty))
        {
            throw new BadInputException($"{(accepts ? _accept.Name : _drop.Name)} needs a list of known issues: "
                + $"name one with --known-issues, or create {KnownIssueFile.Name}.");
        }

        var texts = new Dictionary<string, string>(StringComparer.Ordinal);
        var issues = KnownIssueLists.Combine(sources, path => texts[Resolve(path)] = ConfigFile.ReadText(path));
        var ids = issues.ConvertAll(issue => issue.Id);
        if (dropped.FirstOrDefault(id => !ids.Contains(id)) is { } unknown)
            throw new BadInputException($"--drop-known {unknown} is in no list: use one of {string.Join(", ", ids)}.");
        var isCarried = own is { CarriesLists: true } && !All.Any(option => ProjectOptions.IsOnCommandLine(parsed, option));
        var choice = new KnownIssueChoice([.. issues], accepts)
        {
            Sources = [.. sources.Select(Resolve)],
            Texts = texts,
            IsCarried = isCarried,
            Later = later,
        };
        choice = choice.WithFixed(
            [.. choice.Dropped, .. dropped, .. own?.DroppedKnownIssues.Where(ids.Contains) ?? []]);
        return parsed.GetValue(_reproductions) is { } folder
            ? choice with { Reproductions = PlainReproductions.List(folder, choice) }
            : choice;
    }

    private static string Resolve(string source) =>
        source == KnownIssueFile.Shipped ? source : Path.GetFullPath(source);

    /// <summary>
    /// Returns the known-issue lists from the command line, the project file, or else the working directory.
    /// </summary>
    private string[] FindCurrent(ParseResult parsed) =>
        parsed.GetValue(_lists) is [_, ..] named ? KnownIssueLists.RemoveNone(named)
        : File.Exists(KnownIssueFile.Name) ? [KnownIssueFile.Name]
        : [];

    /// <summary>
    /// Returns a stored run's known-issue lists, followed by the project's lists that differ from them.
    /// </summary>
    private static (string[] Sources, ImmutableArray<string>? Later) Inherit(
        RunLists stored, ImmutableArray<string> recorded, string[] current, TextWriter error)
    {
        var own = stored.Locate(recorded);
        foreach (var missing in own.Where(list => !RunLists.Exists(list)))
            error.WriteLine(ErrorLine.Of($"Warning: the run's list {missing} is missing: name it with --known-issues."));
        own = own.RemoveAll(list => !RunLists.Exists(list));
        var files = current.Where(list => list != KnownIssueFile.Shipped).Select(Resolve).ToImmutableArray();
        if (files.IsEmpty)
            return ([.. own, .. stored.FindLater()], null);

        var texts = own.Where(list => list != KnownIssueFile.Shipped).Select(ConfigFile.ReadText).ToList();
        files = files.RemoveAll(file => File.Exists(file) && texts.Contains(ConfigFile.ReadText(file)));
        return ([.. own, .. files], files);
    }
}
