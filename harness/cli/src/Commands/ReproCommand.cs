using System.CommandLine;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Jobs.Series;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>repro ID</c>: tests whether a build still has a known bug.</summary>
internal sealed class ReproCommand
{
    private const string Summary = "Provoke a known bug alone, stop at the first proof, and name the Go function to "
        + "look at. It uses the shipped list unless you name lists. "
        + "Exit codes: 1 it is still there, 0 it was provoked often enough and is gone, 2 it did not show.";

    private static readonly string[] Unused = ["--keep", "--verbose", "--archive", "--upgrade-from"];

    private readonly Argument<string[]> _ids = new("id")
    {
        Description = "Known issues, such as U-05, request files (FILE.txt), or features, such as retire, whose "
            + "lives are shipped. [default: all bugs without a stored result on this build, the worst first]",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<bool> _list = new("--list") { Description = "Lists the bugs, and starts no node." };

    private readonly Option<bool> _fixed = new("--fixed")
    {
        Description = "Runs the regression tests: the request files and lives of fixed bugs, and --reproductions.",
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Checks the files and prints the requests of one round, but starts no node.",
    };

    private readonly Option<string?> _against = new(DriverRequest.AgainstOption)
    {
        Description = "Proves a fix: this old build must show the bug. The new one must not, and must pass "
            + "campaign pull-request against it.",
        HelpName = "BINARY|IMAGE",
    };

    private readonly Option<bool> _bisect = new("--bisect")
    {
        Description = "For git bisect run: exits with 125 if the build does not start or the bug did not show.",
    };

    private readonly Option<int?> _repeat = new("--repeat")
    {
        Description = "How many rounds of requests, or runs of a scenario, must pass. [default: set for each bug]",
    };

    private readonly Option<string?> _budget = new("--budget")
    {
        Description = "Time limit of the whole command. [default: none, but a proof's pull request has its own]",
    };

    private readonly Option<ulong?> _seed = new("--seed") { Description = "Seeds the first run. [default: random]" };
    private readonly KnownIssueOptions _known = new() { DefaultsToShipped = true, TakesReproductions = true };
    private readonly NodeSetupOptions _setup = new();
    private readonly TwinOptions _twins = new();
    private readonly ClusterOptions _cluster = new();

    private IEnumerable<Option> All =>
    [
        _list, _fixed, _dryRun, _against, _bisect, _repeat, _budget, _seed, .. _known.All, .. _setup.All,
        .. _twins.All.Where(option => option.Name == "--approved-changes"),
        .. _cluster.All.ExceptBy(_known.All.Select(own => own.Name).Concat(Unused), option => option.Name),
    ];

    public static Command Create()
    {
        var repro = new ReproCommand();
        var command = new Command("repro", Summary) { repro._ids };
        foreach (var option in repro.All)
            command.Add(option);
        command.SetAction(repro.RunAsync);
        return command;
    }

    private static IEnumerable<string> List(List<KnownIssue> issues, KnownIssueChoice known) => ColumnText.Fit(
        ["id", "harm", "takes", "repro runs", ""],
        issues.Select(issue => new[]
        {
            known.Dropped.Contains(issue.Id) ? $"{issue.Id} (fixed)" : issue.Id,
            HarmOrder.Describe(issue.MainHarm), HarmOrder.Describe(issue.Needs) ?? "",
            ReproFiles.Name(issue), issue.Summary?.ReplaceLineEndings(" ") ?? "",
        }));

    private static IEnumerable<string> Preview(KnownIssue issue, ReproFiles files) =>
        PlainReproductions.FindFeature(issue) is { } feature
            ? FeatureLives.ListOf(feature).Select(one => $"{one.Life}")
            : (files.FindRequests(issue)?.ListSent() ?? []).Prepend($"# {issue.Id} runs {ReproFiles.Name(issue)}");

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        var (known, output) = (_known.Read(parsed), parsed.InvocationConfiguration.Output);
        var (issues, bisects) = (Choose(parsed, known), parsed.GetValue(_bisect));
        if (parsed.GetValue(_list))
        {
            output.WriteLine(string.Join('\n', List(issues, known).Select(PrintableText.Of)));
            return ExitCode.Valid;
        }

        var files = new ReproFiles(known);
        foreach (var warning in files.Check(issues))
            parsed.InvocationConfiguration.Error.WriteLine(ErrorLine.Of($"Warning: {warning}"));
        if (parsed.GetValue(_dryRun))
        {
            foreach (var line in issues.SelectMany(issue => Preview(issue, files)))
                output.WriteLine(PrintableText.Of(line));
            return ExitCode.Valid;
        }

        if (issues is [] && !bisects && parsed.GetValue(_against) is null)
        {
            // A green job would otherwise hide that it has tested nothing.
            output.WriteLine((Annotations.IsGitHubActions ? "::warning::" : "Warning: ")
                + "Nothing was tested: no fixed bug has a request file, and the project has no reproductions. "
                + "See known-issue --fixed and --reproductions.");
            return ExitCode.Valid;
        }

        if (parsed.GetValue(_against) is not null && (bisects || issues.Count != 1))
            throw new BadInputException("--against proves one fix: name one id, and leave out --bisect.");
        if (bisects && issues is not [{ CanBeReproduced: true }])
            throw new BadInputException("--bisect looks for one bug: name one id that has a reproduction.");
        ActiveTrial.Current.Journal.ExpectsHarm = bisects;
        try
        {
            var verdict = await TryAsync(parsed, known with { Accepts = true }, issues, stop);
            return bisects && verdict == Verdict.Unknown ? Bisection.Skip : ExitCode.Of(verdict);
        }
        catch (Exception failure) when (bisects && QuietRuns.IsUnusableBuild(failure))
        {
            output.WriteLine($"SKIP: {ErrorLine.Of(failure.Message)}");
            return Bisection.Skip;
        }
        catch (OperationCanceledException) when (bisects && stop.IsCancellationRequested)
        {
            return Bisection.Interrupted;
        }
    }

    private List<KnownIssue> Choose(ParseResult parsed, KnownIssueChoice known)
    {
        if (parsed.GetValue(_fixed))
        {
            if (parsed.GetValue(_ids) is [_, ..])
                throw new BadInputException("--fixed takes no id: to mark a bug as fixed, run known-issue --fixed ID.");
            var isQuick = HarmOrder.Sort(known.Fixed).ToLookup(BugTrials.IsQuick);
            var slow = string.Join(", ", isQuick[false].Select(issue => issue.Id));
            var note = $"Not tested, for lack of a request file: {slow}. The gate and the nightly run any scenarios.";
            foreach (var line in slow is "" ? [] : TextLayout.Fit(note))
                parsed.InvocationConfiguration.Output.WriteLine(PrintableText.Of(line));
            return [.. isQuick[true]];
        }

        if (parsed.GetValue(_ids) is not { Length: > 0 } ids)
        {
            return HarmOrder.Sort(known.Listed.Where(issue => issue.IsBug)) is [_, ..] bugs
                ? [.. bugs.OrderBy(issue => known.Dropped.Contains(issue.Id)), .. known.Reproductions]
                : throw new BadInputException("no bug is listed: name a list with --known-issues.");
        }

        var all = known.Listed.ToList();
        return HarmOrder.Sort(ids.Select(id => IssueLookup.Find(id, all) ?? id switch
        {
            ['-', ..] => throw new BadInputException($"the option {id} is unknown: see repro --help."),
            _ when PlainReproductions.IsName(id) => PlainReproductions.Create(id),
            _ => throw IssueLookup.Refuse(id, all),
        }));
    }

    private async Task<Verdict> TryAsync(
        ParseResult parsed, KnownIssueChoice known, List<KnownIssue> issues, CancellationToken stop)
    {
        if (parsed.GetValue(_repeat) is < 1 or > Statistics.MaxRepeats)
            throw new BadInputException($"--repeat is out of range: give 1 to {Statistics.MaxRepeats}.");

        var driver = await _cluster.FindDriverAsync(parsed, stop);
        var output = TextWriter.Synchronized(parsed.InvocationConfiguration.Output);
        var seed = parsed.GetValue(_seed) ?? (ulong)RandomNumberGenerator.GetInt32(int.MaxValue);
        var plan = NodeSupport.EmptyPlan(ScenarioSetup.Usual) with { Seed = seed };
        var template = _cluster.Read(parsed, driver, plan, "repro") with { KnownIssues = known };
        if (parsed.GetValue(_bisect))
            ReferenceDefault.RefuseInBisection(template.Subject);
        var name = parsed.GetValue(_against);
        if (name is not null)
            AgainstOptions.Check(name, driver.Driver);
        var old = name is null
            ? null
            : new BaseBuild(Subjects.Name(driver.Driver, name, name, commit: null), Timeout.InfiniteTimeSpan);
        var budget = parsed.GetValue(_budget) is { } text ? Budget.Parse(text) : Timeout.InfiniteTimeSpan;
        using var queue = MachineQueue.Open(budget, template.Store, output, stop);
        var build = new Reproducer(template, _setup.Read(parsed), queue, output)
        {
            Repeat = parsed.GetValue(_repeat),
            IsInProof = old is not null,
            IsRegressionTest = parsed.GetValue(_fixed),
        };
        var store = await TrialStore.OpenAsync(template, build.Setup, stop);
        var resumes = parsed.GetValue(_ids) is not [_, ..] && !parsed.GetValue(_fixed) && build.Repeat is null;
        store.Keep(ActiveTrial.Current.Journal, resumes);
        var session = new ReproSession(old is null ? store.Wrap(build) : build, output, queue.End)
        {
            FindStored = resumes ? store.Find : null,
            Known = known,
            BuildOptions = [.. ReplayCommand.ReproOptions(known.RecordIn(template.Subject))],
            Mark = new Provenance([template.Subject], Started: null).Mark,
        };
        try
        {
            return old is not null ? await ProveAsync(parsed, session, build, old, issues[0], stop)
                : issues is [var only] ? await session.TryOneAsync(only)
                : await session.TryAllAsync(issues);
        }
        catch (OperationCanceledException) when (queue.End.IsCancellationRequested && !stop.IsCancellationRequested)
        {
            session.End("UNKNOWN", $"the time ran out while {issues[0].Id} was tried. Give a larger --budget");
            return Verdict.Unknown;
        }
    }

    private static Task<Verdict> ProveAsync(
        ParseResult parsed, ReproSession session, Reproducer build, BaseBuild old, KnownIssue issue,
        CancellationToken stop)
    {
        var queue = build.Queue;
        var proof = new FixProof(session, build, build with { Template = old.Repeat(build.Template) }, queue.End)
        {
            RunPullRequest = gone => ProofCampaign.RunAsync(
                parsed, build.Template, gone, queue.HasDeadline ? queue.TimeLeft : null, stop),
            Project = ProjectOptions.FindSource(parsed) is null ? null
                : parsed.GetValue<string?>(ProjectOptions.OptionName) is { } file ? [ProjectOptions.OptionName, file]
                : [],
        };
        return proof.RunAsync(issue);
    }
}
