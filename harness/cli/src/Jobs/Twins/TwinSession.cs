using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>Starts the clusters of both sides, compares their answers, and prints and stores the report.</summary>
internal sealed class TwinSession(
    TwinRequest request, DifferenceJudge judge, string disks, string folder, TextWriter output)
{
    private const int MinDerived = 5000;

    private readonly AddedRows _added = new(request.Added);
    private readonly Lock _printing = new();

    public static async Task<TwinReport> RunAsync(
        TwinRequest request, string folder, TextWriter output, CancellationToken stop)
    {
        var report = request.BeginReport();
        var subject = request.Scope == ComparisonScope.Lives
            ? "Running the lives of an encrypted node"
            : $"Comparing the answers of {report.Candidate} and {report.Baseline}";
        await output.WriteLineAsync($"{subject} for about "
            + $"{(int)request.ExpectedDuration.TotalSeconds} s: {ErrorLine.Of(request.Node.Node)}, "
            + $"seed {request.Seed}");

        // An earlier comparison's report must not be approved in place of an interrupted one.
        LifeLog.Clear(folder);
        request.ReportInterruption().Write(folder);
        foreach (var (name, text) in request.Inputs)
            await File.WriteAllTextAsync(Path.Combine(folder, name), text, stop);
        TableReader.AddExtendedSections(request.Tables);
        using var disks = TemporaryFolder.Create("twins");
        var redis = new RedisOracle(Environment.GetEnvironmentVariable("PATH"));
        var judge = new DifferenceJudge
        {
            Known = [.. request.Known.Where(issue => issue.IsExpectedOf(request.Node))],
            Listed = request.Base is null ? [] : request.Catalogue.Listed,
            FindRequests = issue => FindRequests(request, issue),
            Fails = one => request.BeginReport().Fails(one) && request.Approved?.Covers(one) != true,
            IsApproved = one => request.Approved?.Covers(one) == true,
            Writer = new ReproductionWriter(request.Settings),
            Proven = request.Proven,
            Warn = line => (request.Warnings ?? output).WriteLine(ErrorLine.Of($"Warning: {line}")),
            AskRedis = redis.SendAsync,
        };
        var session = new TwinSession(request, judge, disks.Path, folder, output);
        report = await ShortageWatch.GuardAsync(end => session.CompareAsync(report, end), stop);
        if (redis.Problem is { } problem && request.Base is not null)
            report = report with { Notes = report.Notes.Add(problem) };
        report = (request.Approved?.ApplyTo(report) ?? report).WriteReproductions(folder);
        foreach (var line in report.ListDetails())
            await output.WriteLineAsync(line);
        report.Write(folder);
        await output.WriteLineAsync($"\nDetails: {ErrorLine.Of(Path.Combine(folder, TwinReport.TextFileName))}");
        return report;
    }

    /// <summary>
    /// Loads an issue's request file, or returns null if the file is invalid. The report then cannot name that issue as
    /// fixed; <c>repro</c> shows the error.
    /// </summary>
    private static RequestFile? FindRequests(TwinRequest request, KnownIssue issue)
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

    private async Task<TwinReport> CompareAsync(TwinReport empty, CancellationToken stop)
    {
        var file = TwinSetup.GetResponseCachePath(request);
        var stored = file is null ? null : StoredAnswers.Read(file);
        var report = request.Scope == ComparisonScope.Lives
            ? await RunLivesAsync(stored, stop)
            : await CompareAnswersAsync(empty, stored, stop);
        if (stored?.TryWrite(file!) == false)
            Print($"Warning: cannot write {file}, so the next comparison will ask the base again.");
        return report;
    }

    /// <summary>
    /// Starts with the lives, which find the most for their time. The core sections, which take seconds, and then the
    /// admin calls run beside them, since admin clusters mostly wait for starts and elections. The other data requests
    /// come last.
    /// </summary>
    private async Task<TwinReport> CompareAnswersAsync(TwinReport empty, StoredAnswers? stored, CancellationToken stop)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var lives = new Lazy<Task<TwinReport>>(() =>
            request.LivesDuration > TimeSpan.Zero ? RunLivesAsync(stored, end.Token) : Task.FromResult(empty));
        if (LifeSession.LeavesRoom(request))
            _ = lives.Value;
        try
        {
            return await CompareRequestsAsync(empty, stored, lives, stop);
        }
        finally
        {
            // After an error, the lives must still remove their clusters.
            await end.CancelAsync();
            if (lives.IsValueCreated)
                await ((Task)lives.Value).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<TwinReport> CompareRequestsAsync(
        TwinReport empty, StoredAnswers? stored, Lazy<Task<TwinReport>> startLives, CancellationToken stop)
    {
        var time = TimeProvider.System;
        await using var baseline = new RoutedTwin(
            request.Base ?? request.Node, TwinSetup.AdmitClients(request.BaselineSettings), Path.Combine(disks, "a"));
        await using var candidate =
            new RoutedTwin(request.Node, TwinSetup.AdmitClients(request.Settings), Path.Combine(disks, "b"));
        var opening = Task.WhenAll(baseline.Direct.OpenAsync(stop), candidate.Direct.OpenAsync(stop));
        if (await ExplainFailedSetupAsync(opening, startLives) is { } failed)
            return failed;
        var clusters = await opening;
        var byLack = request.Tables.Where(table => table.Protocol != RequestTable.Admin)
            .ToLookup(table => clusters[0].Abilities.MissingProtocols.Contains(table.Protocol));
        var pair = new TwinPair(baseline, candidate, time) { Stored = stored };
        var admin = Task.FromResult(empty);
        var comparison = new TwinComparison(pair, [.. byLack[false]], time)
        {
            Avoided = request.Settings.Avoid
                .SelectMany(avoided => avoided.Commands, (avoided, command) => (avoided.Issue, Command: command))
                .ToLookup(one => one.Command, one => one.Issue, StringComparer.Ordinal),
            Derives = request.Derives,
            SendsAll = request.SendsAll,
            MinDerived = request.HasMinimum ? MinDerived : 0,
            EndsWhenSent = request.EndsWhenSent,
            MayEndAtMinimum = () => request.EndsAtMinimum && admin.IsCompleted,
            Settings = request.SendsAll ? TwinSetup.ListSettings(request.Settings, clusters[0]) : [],
            Touched = request.Touched,
            Judge = judge,
            Added = _added,
            Progress = Print,
        };
        var beginning = comparison.BeginAsync(empty, request.Duration, stop);
        if (await ExplainFailedSetupAsync(beginning, startLives) is { } failedAgain)
            return failedAgain;
        var sendRest = await beginning;
        var isBeside = LifeSession.LeavesRoom(request);
        if (isBeside)
            admin = CompareAdminAsync(empty, stored, request.LivesDuration + request.Duration, stop);
        var lives = startLives.Value;
        await ((Task)lives).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        request.LivesEnded?.Invoke();
        if (!isBeside && lives.IsCompletedSuccessfully)
            admin = CompareAdminAsync(empty, stored, request.Duration, stop);

        // Even after a failure, the admin comparison must remove its clusters.
        var parts = await Task.WhenAll(lives.IsCompletedSuccessfully ? sendRest() : lives, admin, lives);
        return parts.Aggregate((all, part) => all.Merge(part)).Merge(empty with
        {
            NotCompared = [.. byLack[true].Select(table => $"{table.Protocol}: the base does not have it")],
            Notes = [.. _added.Describe()],
        });
    }

    /// <summary>
    /// If a cluster cannot be started or encrypted, at first or when it is replaced, runs the lives to find the step
    /// that broke. Returns their report if they prove a failure, and otherwise null.
    /// </summary>
    private async Task<TwinReport?> ExplainFailedSetupAsync(Task opening, Lazy<Task<TwinReport>> startLives)
    {
        await opening.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (opening.Exception?.InnerException is not ClusterException failure || request.LivesDuration == TimeSpan.Zero)
            return null;
        var lives = await startLives.Value;
        return lives.Differences.Any(lives.Fails)
            ? lives with { Doubts = lives.Doubts.Add(ErrorLine.Of(failure.Message)) }
            : null;
    }

    private async Task<TwinReport> RunLivesAsync(StoredAnswers? stored, CancellationToken stop) =>
        Announce(await LifeSession.RunAsync(request, folder, stored, Print, stop));

    /// <summary>Passes on the failures of a part that has ended, of which some are only proven by its end.</summary>
    private TwinReport Announce(TwinReport part)
    {
        foreach (var failure in part.Differences.Where(one => judge.Fails(one)))
            request.Proven?.Invoke(failure);
        return part;
    }

    private async Task<TwinReport> CompareAdminAsync(
        TwinReport empty, StoredAnswers? stored, TimeSpan duration, CancellationToken stop)
    {
        var table = request.Tables.FirstOrDefault(one => one.Protocol == RequestTable.Admin);
        if (table is null || request.Base is null)
            return empty;
        if (request.Settings.Unencrypted)
            return empty with { NotCompared = ["admin: its calls need the encryption flags"] };
        var baseline = new AdminTwin(request.Base, request.BaselineSettings, Path.Combine(disks, "admin-a"));
        var candidate = new AdminTwin(request.Node, request.Settings, Path.Combine(disks, "admin-b"));
        var time = TimeProvider.System;
        var comparison = new AdminComparison(new TwinPair(baseline, candidate, time) { Stored = stored }, table, time)
        {
            Judge = judge,
            Added = _added,
            SendsAll = request.SendsAll,
            SendsStarts = request.HasMinimum,
            Logs = (baseline.Logs, candidate.Logs),
            Progress = Print,
        };
        return Announce(await comparison.RunAsync(empty, duration, stop));
    }

    private void Print(string line)
    {
        request.Progress?.Invoke(line);
        lock (_printing)
            output.WriteLine($"  {ErrorLine.Of(line)}");
    }
}
