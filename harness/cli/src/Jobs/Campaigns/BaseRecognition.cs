using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// Detects whether the base build is elastickv, and if so selects the shipped known issues, whose workarounds keep
/// nodes running.
/// </summary>
internal static class BaseRecognition
{
    /// <summary>
    /// Reads the base build's capabilities from <c>--help</c> without starting a cluster. Returns null if it cannot be
    /// run.
    /// </summary>
    public static async Task<NodeSupport?> InspectAsync(
        BaseBuild against, CampaignSubject subject, string store, CancellationToken stop)
    {
        var plan = NodeSupport.EmptyPlan(subject.Setup.ApplyTo(RandomPlans.Defaults));
        var folder = new RunStore(store).Create(NodeSupport.FolderName, DateTimeOffset.UtcNow);
        var request = against.Repeat(subject.CreateRequest(plan, NodeSupport.FolderName, store));
        try
        {
            await using var cluster = await ClusterFactory.CreateAsync(request, folder, _ => { }, stop);
            return new NodeSupport(cluster.Abilities, new NodeProfile { Flags = cluster.Flags });
        }
        catch (Exception failure) when (failure is ClusterException or NodeFlagsException)
        {
            // The comparison meets the same problem, and reports it.
            return null;
        }
        finally
        {
            if (Directory.Exists(folder.Root))
                RunStore.Discard(folder);
        }
    }

    public static async Task<KnownIssueChoice> ChooseListAsync(
        BaseBuild against, CampaignSubject subject, string store, TextWriter output, CancellationToken stop)
    {
        var flags = (await InspectAsync(against, subject, store, stop))?.Profile.Flags ?? [];
        if (Flags.Distinctive.Count(flags.Contains) * 2 < Flags.Distinctive.Count)
            return KnownIssueChoice.Nothing;
        output.WriteLine("the base is elastickv, so the runs use "
            + $"--known-issues {KnownIssueFile.Shipped} --accept-known; --known-issues none turns that off");
        return new KnownIssueChoice(KnownIssueFile.ShippedIssues, Accepts: true) { Sources = [KnownIssueFile.Shipped] };
    }
}
