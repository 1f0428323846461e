using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>Compares builds whose outcomes a test describes, without any node.</summary>
internal static class FakeBuilds
{
    public const string NoRow = "exits: writer-registry has no row";

    /// <summary>Adds facts to the outcome of a life, given how often this build has run that life before.</summary>
    public delegate LifeOutcome Build(Life life, int earlier, LifeOutcome outcome);

    public static Build Correct => (_, _, outcome) => outcome;

    public static Build When(Func<Life, bool> applies, string name, string fact) =>
        (life, _, outcome) => applies(life) ? outcome.Add(name, fact) : outcome;

    /// <summary>Lends one lane to all lives, by default on a machine that keeps up.</summary>
    public static LifeLanes Lend(LifeLane lane, WorkQueue? queue = null) =>
        new(queue ?? FakeMachine.OpenQueue(), _ => lane, builds: 2) { MaxLanes = 1 };

    public static async Task<TwinReport> CompareAsync(
        Build? old, Build now, string approved = "", string? listed = null, bool isRecorded = true,
        string? folder = null)
    {
        await using var lane = new LifeLane(old is null ? null : new FakeRunner(old), new FakeRunner(now));
        var issues = KnownIssueFile.ShippedIssues.Where(issue => issue.Id == listed).ToList();
        var bugs = isRecorded ? new LifeBugs([], issues) : new LifeBugs(issues, []);
        var empty = new TwinReport("base", "candidate", 1) { AllowsChanges = true };
        var approvals = new ApprovedChanges("approved.txt", approved);
        using var log = folder is null ? null : new LifeLog(folder, empty, bugs, approvals.Lines);
        var comparison = new LifeComparison(Lend(lane), bugs, TimeProvider.System)
        {
            Log = log,
            Budget = TimeSpan.FromHours(1),
            LastTier = isRecorded ? 0 : 1,
            MayOverrun = true,
            Approvals = approvals.Lines,
        };
        return approvals.ApplyTo(await comparison.RunAsync(empty, CancellationToken.None));
    }

    public sealed class FakeRunner(Build build) : ILifeRunner
    {
        private readonly Dictionary<string, int> _runs = new(StringComparer.Ordinal);

        public Task<LifeOutcome> RunAsync(Life life, TrialKind kind, CancellationToken stop)
        {
            var earlier = _runs[$"{life}"] = _runs.GetValueOrDefault($"{life}", -1) + 1;
            var outcome = build(life, earlier, new() { HasDecryptedValue = true });
            return Task.FromResult(
                outcome.Add(LifeOutcome.Status, outcome.HasExit ? [] : [LifeOutcome.Runs]).Complete(life));
        }

        public Task StopAsync(CancellationToken stop) => Task.CompletedTask;

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
