using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.Archives;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>
/// Repeats the plan of a run with a <see cref="RareViolation"/>, and notes in its verdict if that does not recur.
/// </summary>
internal sealed class RareFindings(ImmutableArray<Fault> faults, TextWriter output)
{
    /// <summary>The most runs of one command that are repeated. A build that needs more has no rare bug.</summary>
    private const int MaxFindings = 5;

    private readonly HashSet<string> _seen = new(StringComparer.Ordinal);

    /// <summary>Whether a violation that does not recur may pass as a warning.</summary>
    public bool Accepts { get; init; }

    public Func<RolloutRequest, CancellationToken, Task<JudgedRun>> Launch { get; init; } =
        (request, stop) => new RunLauncher(faults).RunAsync(request, RunPurpose.Trial, stop);

    /// <summary>Returns the run with its final verdict. A repeat without a result leaves it unchanged.</summary>
    public async Task<JudgedRun> RepeatAsync(RolloutRequest request, JudgedRun run, CancellationToken stop)
    {
        if (RareViolation.Find(run.Verdict) is not { } rare || !IsFirst(rare))
            return run;
        for (var count = 1; count <= SeenOnce.Repeats; count++)
        {
            Print($"a single new violation; repeat {count} of {SeenOnce.Repeats}, to see whether it recurs");
            if (!await IsAbsentAsync())
                return run;
        }

        var stored = request.KnownIssues.ApplyTo(StoredRun.Load(run.Folder.Root, faults));
        var seen = rare.Describe(request.KnownIssues.Bugs, stored.History, Accepts && request.KnownIssues.Accepts);
        var verdict = run.Verdict with { SeenOnce = seen };
        AtomicFile.Write(run.Folder.Verdict, stream => VerdictFile.Write(verdict, stream));
        RunJudge.WriteReports(stored, verdict);
        await ArchiveUpload.SendAsync(request.Archive, stored, verdict, output, CancellationToken.None);
        return run with { Verdict = verdict };

        async Task<bool> IsAbsentAsync()
        {
            try
            {
                var again = await Launch(request with { Name = "repeat" }, stop);
                var isAbsent = rare.IsAbsentFrom(again.Verdict);
                if (isAbsent)
                    RunStore.Discard(again.Folder);
                else
                    Print($"the repeat is {VerdictName.Of(KnownCauses.Accept(again.Verdict))}: {again.Folder.Root}");
                return isAbsent;
            }
            catch (Exception failure)
            {
                // Whatever ends a repeat, the violation must still be reported.
                Print($"the repeat did not finish: {failure.Message}");
                return false;
            }
        }

        void Print(string line) => output.WriteLine(ErrorLine.Of($"{request.Name}, seed {request.Plan.Seed}: {line}"));
    }

    /// <summary>Checks that no earlier run had such a violation, which would be a recurrence.</summary>
    private bool IsFirst(RareViolation rare)
    {
        lock (_seen)
            return _seen.Add(rare.Identity) && _seen.Count <= MaxFindings;
    }
}
