using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>Carries out a plan as <c>rollout</c> does, without a word, for those who have many.</summary>
internal sealed class CampaignLauncher(string store, IArchive? archive, ImmutableArray<Fault> faults)
{
    /// <param name="subject">What is tested.</param>
    /// <param name="plan">What is done.</param>
    /// <param name="name">Name of the run's folder in the store.</param>
    /// <param name="end">Abandons the run, of which nothing goes on then.</param>
    /// <param name="made">Told of the run's folder before anything happens in it.</param>
    public async Task<JudgedRun> RunAsync(CampaignSubject subject, Plan plan, string name, CancellationToken end, Action<RunFolder>? made = null)
    {
        end.ThrowIfCancellationRequested();
        var folder = new RunStore(store).Create(name, DateTimeOffset.UtcNow);
        made?.Invoke(folder);
        var request = Request(subject, plan, name, folder) with { Elections = subject.Elections };
        return await RolloutRun.RunQuietlyAsync(request, faults, end);
    }

    public RolloutRequest Request(CampaignSubject subject, Plan plan, string name, RunFolder? folder) => new()
    {
        Plan = plan,
        Driver = subject.Driver,
        Engines = ImmutableSortedDictionary<string, EngineAddress>.Empty,
        Subject = subject.Recorded,
        KnownIssues = subject.Known,
        Archive = archive,
        Store = store,
        Name = name,
        Folder = folder,
    };
}
