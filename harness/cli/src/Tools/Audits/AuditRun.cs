using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tools.Checks;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>
/// Runs <c>audit</c>: loads the disk captures, applies the disk checkers within the time and memory limits, and prints
/// the report.
/// </summary>
internal static class AuditRun
{
    /// <summary>How long cancelled work may take to end and remove what it unpacked, before it is abandoned.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Runs the audit and returns the exit code. If a limit is hit, the verdict is unknown unless a finished checker
    /// found a violation.
    /// </summary>
    /// <exception cref="BadInputException">An input is unusable.</exception>
    /// <exception cref="MalformedInputException">The timeline cannot be read.</exception>
    public static async Task<int> RunAsync(AuditRequest request, TextWriter output, CancellationToken stop)
    {
        var progress = new AuditProgress(request);
        using (request.MemoryBytes is { } bytes ? new MemoryCeiling(bytes) : null)
            await AuditWithinLimitsAsync(request, progress, stop);
        var report = progress.Report();
        Print(report, request.Json, output);
        return ExitCode.Of(report.Verdict.Verdict);
    }

    private static async Task AuditWithinLimitsAsync(AuditRequest request, AuditProgress progress, CancellationToken stop)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        var token = limit.Token;
        var work = Task.Run(() => Audit(request, progress, token), CancellationToken.None);
        await Task.WhenAny(work, Task.Delay(request.Timeout ?? Timeout.InfiniteTimeSpan, token));
        await limit.CancelAsync();
        try
        {
            await work.WaitAsync(Grace, CancellationToken.None);
        }
        catch (Exception e) when (e is OperationCanceledException or TimeoutException)
        {
            stop.ThrowIfCancellationRequested();
            progress.RunOutOfTime();
        }
        catch (Exception e) when (AuditProgress.IsOutOfMemory(e))
        {
            progress.RunOutOfMemory();
        }
    }

    private static void Audit(AuditRequest request, AuditProgress progress, CancellationToken cancellationToken)
    {
        var kek = request.KeyService is null ? KekFile.Read(request.Kek) : [];
        var (phases, timeline) = request.Timeline is { } file ? PhaseTimeline.Read(file) : ([], []);
        var canaries = request.Canaries is { } list ? ReadCanaries(list) : [];
        if (request.HasPartialCanaries)
            canaries = [.. canaries.Select(canary => canary with { Type = CanaryType.Conditional })];
        using var captures = Captures.Read(request, cancellationToken);
        if (request.KeyService is null)
            captures.ThrowIfContainsKek(request.Kek);
        var run = new RunRecord
        {
            History = new History([]),
            Timeline = timeline,
            Nodes = [.. captures.All.Select(entry => entry.Capture.Node).Distinct(StringComparer.Ordinal)],
            Disks = [.. captures.All.Select(entry => entry.Image)],
            Canaries = canaries,
            PhasesReached = phases,
            Kek = kek,
            OutputIsInScope = request.OutputIsInScope,
            HasEncryptedControl = !canaries.Any(canary => canary.Phase == Phase.Phase0),
        };
        if (request.KeyService is { } service)
            run = run with { ServiceKeys = UnwrappedKeys.UnwrapAsync(service, run.Disks).GetAwaiter().GetResult() };
        run = FormatControl.Apply(run);
        var facts = DiskFacts.Of(run);
        if (facts.WrappedKeys > 0 && facts.Keys.IsEmpty)
            throw new BadInputException(
                $"{(request.KeyService is null ? "--kek" : "--kek-uri")} {request.Kek} "
                + $"unwraps none of the {facts.WrappedKeys} keys in the sidecars: pass the KEK of "
                    + "this cluster.");
        if (phases.IsEmpty)
            run = run with { PhasesReached = facts.Phases };
        progress.Begin(captures, run, facts);
        foreach (var checker in DiskAudit.Checkers)
            progress.RunChecker(checker, run, cancellationToken);
        if (!canaries.IsEmpty)
            progress.RunChecker(new StoredValuesChecker(), run, cancellationToken);
    }

    private static ImmutableArray<Canary> ReadCanaries(string path)
    {
        ImmutableArray<Canary> canaries;
        try
        {
            canaries = CanaryReader.ReadFile(path);
        }
        catch (MalformedInputException exception)
        {
            throw new BadInputException(
                $"--canaries {exception.Message}: use one JSON object per line, as 'elastickv-jepsen audit --help' "
                    + "shows.",
                exception);
        }

        if (canaries.IsEmpty)
            throw new BadInputException(
                $"--canaries {path} contains no values: use one JSON object per line, or omit the option.");
        foreach (var (number, canary) in canaries.Index())
        {
            if (!Phase.All.Contains(canary.Phase))
                throw new BadInputException(
                    $"--canaries {path}: value {number + 1}, of key {canary.Key}, has the unknown phase "
                        + $"'{canary.Phase}': the phases are {string.Join(", ", Phase.All)}.");
        }

        return canaries;
    }

    private static void Print(AuditReport report, bool json, TextWriter output)
    {
        if (json)
            AuditJson.Write(report, output);
        else
            AuditText.Write(report, output);
    }
}
