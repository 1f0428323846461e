using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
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
    /// <inheritdoc cref="TwinRequest.LeavesRoom"/>
    public bool LeavesRoom => (request with { Duration = ProofPlan.ComparisonTime }).LeavesRoom;

    /// <param name="part">Receives the progress.</param>
    public Task<TwinReport> RunAsync(
        IReadOnlyList<string> protocols, IReadOnlyList<KnownIssue> gone, WorkProgress.Part part, CancellationToken stop)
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
        part.Measure = session.Progress.Measure;
        return session.RunAsync(stop);
    }
}
