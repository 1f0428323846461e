using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Compares responses before and after a bug fix, to detect regressions.</summary>
/// <param name="request">The builds, the tables and the approved changes.</param>
internal sealed class ProofComparison(
    TwinRequest request, KnownIssueChoice known, string store, WorkQueue queue, TextWriter output)
{
    public async Task<TwinReport> RunAsync(
        IReadOnlyList<string> protocols, IReadOnlyList<KnownIssue> gone, CancellationToken stop)
    {
        var ids = gone.Select(issue => issue.Id).ToList();
        var (before, after) = (
            known.WithFixed(known.Dropped.Except(ids, StringComparer.Ordinal)),
            known.WithFixed([.. known.Dropped, .. ids]));
        var comparison = request with
        {
            // The old build still needs the fixed bugs' workarounds.
            Setup = request.Setup.Avoiding(before.FindAvoidances(request.Base!, scenario: null)),
            Tables = [.. request.Tables.Where(table => protocols.Contains(table.Protocol, StringComparer.Ordinal))],
            Duration = ProofPlan.ComparisonTime,
            Names = ("old", "new"),
            NeedsSameAnswers = true,
            AllowsSharedExits = true,
            EndsWhenSent = true,
            Known = after.Issues,
            Catalogue = after,
            Proved = gone,
            FindRequests = new ReproFiles(known).FindRequests,
        };
        var folder = OutputFolder.CreateNamed(Path.Combine(store, "proof"));
        StoreLocation.HideFromGit(store);
        var session = new TwinSession(comparison, folder, queue, output);
        await using var progress = QueueProgress.Start(session.Progress, comparison.ExpectedDuration, queue);
        return await session.RunAsync(stop);
    }
}
