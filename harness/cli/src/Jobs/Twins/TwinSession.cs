using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>Runs the lives, requests and admin calls of a comparison, and prints and stores its report.</summary>
/// <param name="output">Receives failures, sightings and warnings as they come, from any thread.</param>
internal sealed class TwinSession(TwinRequest request, string folder, WorkQueue queue, TextWriter output)
{
    private readonly ProvenFailures _proven = new(request, folder, output);
    private readonly ConcurrentDictionary<string, string> _excuses = new(StringComparer.Ordinal);

    public TwinRequest Request => request;

    public string Folder => folder;

    public WorkQueue Queue => queue;

    public ApprovedExamples Examples { get; } = new(request.Approved?.Lines ?? []);

    /// <summary>The writer for what is being done, and for the report; null for the output.</summary>
    public TextWriter? Details { get; init; }

    public WorkProgress Progress { get; init; } = new();

    /// <summary>The report if the comparison ends now. It is unknown unless a failure is proven.</summary>
    public TwinReport ReportSoFar => _proven.Report;

    /// <summary>Compares the builds. If it is stopped, its report says what is left, and what was seen.</summary>
    public async Task<TwinReport> RunAsync(CancellationToken stop)
    {
        var (report, details) = (request.BeginReport(), Details ?? output);
        var subject = request.Scope == ComparisonScope.Lives
            ? "Running the lives of an encrypted node"
            : $"Comparing the answers of {report.Candidate} and {report.Baseline}";
        details.WriteLine($"{subject} for about "
            + $"{(int)request.ExpectedDuration.TotalSeconds} s: {ErrorLine.Of(request.Node.Node)}, "
            + $"seed {request.Seed}");

        // An earlier comparison's report must not be approved in place of one that was killed.
        File.Delete(Path.Combine(folder, LifeLog.FileName));
        using var trial = ActiveTrial.BeginTest("the lives and requests");
        ReportSoFar.Write(folder);
        foreach (var (name, text) in request.Inputs)
            await File.WriteAllTextAsync(Path.Combine(folder, name), text, CancellationToken.None);
        TableReader.AddExtendedSections(request.Tables);
        var redis = new RedisOracle(Environment.GetEnvironmentVariable("PATH"));
        report = await ShortageWatch.GuardAsync(end => CompareAsync(CreateJudge(redis), end), stop);
        report = report with { Notes = [.. report.Notes, .. _excuses.Values.Order(StringComparer.Ordinal)] };
        if (redis.Problem is { } problem && request.Base is not null)
            report = report with { Notes = report.Notes.Add(problem) };
        report = (request.Approved?.ApplyTo(Examples.AddTo(report)) ?? report).WriteReproductions(folder);
        foreach (var line in report.ListDetails())
            details.WriteLine(line);
        report.Write(folder);
        trial.Finish();
        details.WriteLine($"\nDetails: {ErrorLine.Of(Path.Combine(folder, TwinReport.TextFileName))}");
        return report;
    }

    /// <summary>Shortens the time of optional work, so that what it finds can be confirmed by the deadline.</summary>
    public TimeSpan Fit(TimeSpan wanted) => new(Math.Min(wanted.Ticks, queue.TimeLeft.Ticks / 2));

    public void Print(string line) => (Details ?? output).WriteLine($"  {ErrorLine.Of(line)}");

    /// <summary>Records and prints a harm that has been seen once, and on which this comparison will rule.</summary>
    public void Sight(LifeChange harm) => ActiveTrial.Current.Judge(LifeSession.Sight(harm, isGrave: true, output));

    /// <inheritdoc cref="ExcuseTest"/>
    public async Task<bool> MayExcuseAsync(KnownIssue issue, bool isGrave, CancellationToken stop)
    {
        if (request.Catalogue.Trials is not { } trials)
            return true;
        var known = await trials.ConfirmAsync(issue, queue, stop);
        if (!known.MayExcuse(issue, isGrave))
            _excuses[issue.Id] = $"A finding resembles {issue.Id}, which is unconfirmed on this build: try repro.";
        else if (!known.Confirms(issue))
            _excuses.TryAdd(issue.Id, $"{issue.Id} excused a finding, but is unconfirmed: it has no reproduction.");
        return known.MayExcuse(issue, isGrave);
    }

    public void Prove(TwinDifference failure)
    {
        _proven.Add(failure);
        request.Proven?.Invoke(failure, ReportSoFar);
    }

    /// <summary>
    /// Loads an issue's request file, or returns null if the file is invalid. The report then cannot name that issue as
    /// fixed; <c>repro</c> shows the error.
    /// </summary>
    private RequestFile? FindRequests(KnownIssue issue)
    {
        try
        {
            return request.FindRequests(issue);
        }
        catch (Exception failure) when (failure is BadInputException or MalformedInputException or IOException)
        {
            return null;
        }
    }

    private DifferenceJudge CreateJudge(RedisOracle redis) => new()
    {
        Known = [.. request.Known.Where(issue => issue.IsExpectedOf(request.Node))],
        Listed = request.Base is null ? [] : request.Catalogue.Listed,
        FindRequests = FindRequests,
        Fails = one => request.BeginReport().Fails(one) && request.Approved?.Covers(one, Examples.Shown) != true,
        IsApproved = one => request.Approved?.Covers(one, Examples.Shown) == true,
        Writer = new ReproductionWriter(request.Settings),
        Proven = Prove,
        Warn = line => output.WriteLine(ErrorLine.Of($"Warning: {line}")),
        AskRedis = redis.SendAsync,
    };

    private async Task<TwinReport> CompareAsync(DifferenceJudge judge, CancellationToken stop)
    {
        var file = TwinSetup.GetResponseCachePath(request);
        var stored = file is null ? null : StoredAnswers.Read(file);
        try
        {
            return await ComparePartsAsync(judge, stored, stop);
        }
        finally
        {
            if (stored?.TryWrite(file!) == false)
                Print($"Warning: cannot write {file}, so the next comparison will ask the base again.");
        }
    }

    /// <summary>
    /// Runs all parts side by side. If the comparison <see cref="TwinRequest.LeavesRoom">leaves no room</see> for that,
    /// the core sections come first, which take seconds, and then the lives, which find the most for their time.
    /// </summary>
    private async Task<TwinReport> ComparePartsAsync(
        DifferenceJudge judge, StoredAnswers? stored, CancellationToken stop)
    {
        using var disks = TemporaryFolder.Create("twins");
        using var work = new WorkGroup(stop);
        var livesPart = Progress.Add(request.ExpectedLivesDuration);
        var (empty, tables) = (request.BeginReport(), new TableSession(this, judge, stored, disks.Path));
        TwinReport? ofLives = request.LivesDuration > TimeSpan.Zero ? null : empty, ofRequests = null, ofAdmin = null;
        TwinReport? measured = empty;
        var lives = new Lazy<Task>(() => work.Start(RunLivesAsync));
        if (request.LeavesRoom || request.Scope == ComparisonScope.Lives)
            _ = lives.Value;
        if (request.Scope == ComparisonScope.Lives)
            (ofRequests, ofAdmin) = (empty, empty);
        else
            _ = work.Start(CompareTablesAsync);
        await work.TryWaitAsync();

        var all = (ofRequests ?? tables.DescribeSightings(Leave("requests")))
            .Merge(ofAdmin ?? Leave("admin calls")).Merge(ofLives ?? Leave("lives"))
            .Merge(measured ?? Leave("measurements"));
        await work.Start(async () => all = await judge.AddUnearnedAsync(all, MayExcuseAsync, work.End));
        if (!await work.TryWaitAsync() && all.Doubts.IsEmpty)
            all = all.Merge(Leave("trials of listed bugs"));
        var proven = ofRequests is null || ofAdmin is null ? ReportSoFar.Differences.Where(one => !one.IsOfLife) : [];
        var causes = all.Differences.Select(one => one.Cause);
        return all with
        {
            Differences = [.. all.Differences, .. proven.ExceptBy(causes, one => one.Cause, StringComparer.Ordinal)],
            Notes = [.. all.Notes, .. tables.DescribeAdded()],
        };

        TwinReport Leave(string part) => empty with { Doubts = [$"{queue.Interruption} during the {part}"] };

        async Task RunLivesAsync()
        {
            if (ofLives is null && request is { LivesMayOverrun: true, Settings.Unencrypted: false })
                _ = work.Start(MeasureAsync);
            ofLives ??= Announce(await LifeSession.RunAsync(this, stored, livesPart, work.End), judge);
            livesPart.End();
        }

        async Task MeasureAsync()
        {
            measured = null;
            measured = Announce(await new MeasurementSession(request, queue).RunAsync(stored, work.End), judge);
        }

        async Task CompareTablesAsync()
        {
            try
            {
                ofRequests = await tables.CompareRequestsAsync(() => lives.Value, StartAdmin, work.End);
            }
            catch (ClusterException failure) when (!tables.HasBegun)
            {
                // The lives can tell which step of the set-up has broken.
                await lives.Value;
                if (ofLives?.Differences.Any(ofLives.Fails) != true)
                    throw;
                (ofRequests, ofAdmin) = (empty with { Doubts = [ErrorLine.Of(failure.Message)] }, empty);
            }
        }

        Task StartAdmin() =>
            work.Start(async () => ofAdmin = Announce(await tables.CompareAdminAsync(work.End), judge));
    }

    /// <summary>Passes on the failures of a part that has ended, of which some are only proven by its end.</summary>
    private TwinReport Announce(TwinReport part, DifferenceJudge judge)
    {
        foreach (var failure in part.Differences.Where(one => judge.Fails(one)))
            Prove(failure);
        return part;
    }
}
