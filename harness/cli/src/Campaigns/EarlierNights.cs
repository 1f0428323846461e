using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Swarms;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>
/// Reads what the swarm plans of earlier nights reached. The runs of this night do not count, so that all its shards,
/// and a campaign that is resumed, choose the same plans.
/// </summary>
internal static class EarlierNights
{
    /// <param name="named">The archive that the user named; null for that of the store.</param>
    /// <param name="store">The folder of all runs.</param>
    /// <param name="shard">Shards have stores of their own, so they learn only from a named archive.</param>
    /// <param name="night">The seed of this night.</param>
    /// <param name="output">Told what was learnt.</param>
    /// <param name="stop">Gives up.</param>
    public static async Task<IReadOnlyDictionary<Situation, int>> ReadAsync(
        IArchive? named, string store, Shard shard, ulong night, TextWriter output, CancellationToken stop)
    {
        var file = new RunStore(store).Archive;
        if ((named ?? (shard == Shard.Whole && File.Exists(file) ? new SqliteArchive(file) : null)) is not { } archive)
            return ImmutableDictionary<Situation, int>.Empty;
        try
        {
            var reached = await archive.ReadSituationsAsync(SwarmGenerator.Name, SwarmChoice.FirstSeed(night), stop);
            await output.WriteLineAsync($"earlier nights reached {reached.Count} situations");
            return reached;
        }
        catch (ArchiveException exception)
        {
            await output.WriteLineAsync($"not guided by earlier nights: {ErrorLine.Of(exception.Message)}");
            return ImmutableDictionary<Situation, int>.Empty;
        }
    }
}
