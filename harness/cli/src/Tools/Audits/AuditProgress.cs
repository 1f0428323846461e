using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>What an audit has found so far, so that it can report when a limit ends it. Shared by two threads.</summary>
internal sealed class AuditProgress(AuditRequest request)
{
    private const string Reading = "reading";

    private readonly Lock _lock = new();
    private readonly List<CheckResult> _results = [];

    private AuditReport _report = new(
        request, [], new RunRecord { History = new History([]) }, new DiskFacts(0, 0, [], 0, 0, []),
        new RunVerdict([]), []);

    private string _stage = Reading;

    public static bool IsOutOfMemory(Exception e) => e is OutOfMemoryException
        || (e is AggregateException several && several.InnerExceptions.Any(IsOutOfMemory));

    public void Begin(Captures captures, RunRecord run, DiskFacts facts)
    {
        lock (_lock)
            _report = new AuditReport(request, captures.All, run, facts, new RunVerdict([]), captures.LeftOut);
    }

    /// <summary>Runs one checker and records its result. Running out of memory does not stop later checkers.</summary>
    public void RunChecker(IChecker checker, RunRecord run, CancellationToken cancellationToken)
    {
        lock (_lock)
            _stage = checker.Name;
        cancellationToken.ThrowIfCancellationRequested();
        var results = RunVerdict.Judge(run, [new WithinMemory(checker, this)], cancellationToken).Results;
        lock (_lock)
            _results.AddRange(results);
    }

    public void RunOutOfTime()
    {
        var seconds = request.Timeout?.TotalSeconds.ToString(CultureInfo.InvariantCulture);
        lock (_lock)
            _results.Add(GaveUp(
                $"did not finish within {seconds} s, and the remaining checks did not run: raise --timeout"));
    }

    public void RunOutOfMemory()
    {
        lock (_lock)
            _results.Add(OutOfMemory());
    }

    public AuditReport Report()
    {
        lock (_lock)
            return new(request, _report.Captures, _report.Run, _report.Facts, new([.. _results]), _report.LeftOut);
    }

    private CheckResult OutOfMemory() =>
        GaveUp(request.MemoryBytes is { } bytes ? $"needs more than {bytes >> 20} MiB: raise --memory" : "ran out of memory");

    private CheckResult GaveUp(string reason)
    {
        var subject = _stage == Reading ? "reading the input" : $"the check {_stage}";
        var finding = new Finding(EvidenceKinds.GaveUp, $"{subject} {reason}") { IsDoubt = true };
        return new CheckResult(_stage, Verdict.Unknown, [finding], ImmutableSortedDictionary<string, long>.Empty);
    }

    /// <summary>Reports a lack of memory as a limit, not as a failure of the checker.</summary>
    private sealed class WithinMemory(IChecker checker, AuditProgress progress) : IChecker
    {
        public string Name => checker.Name;

        public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
        {
            try
            {
                return checker.Check(run, cancellationToken);
            }
            catch (Exception e) when (IsOutOfMemory(e))
            {
                return progress.OutOfMemory();
            }
        }
    }
}
