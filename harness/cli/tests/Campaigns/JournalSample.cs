using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

/// <summary>Stores and reads a campaign's journal as the commands do.</summary>
internal static class JournalSample
{
    public static JournalRecord.Ended End { get; } = new(IsOver: true, [], []);

    public static JournalRecord.Planned Plan(Campaign campaign) =>
        new(campaign, new(Shard.Whole, ImmutableDictionary<string, string>.Empty), "attempt");

    public static void Write(CampaignFolder folder, params IEnumerable<JournalRecord> records)
    {
        using var own = new CommandJournal([]);
        using var journal = new CampaignJournal(folder, own, FaultCatalogue.All);
        foreach (var record in records)
            journal.Add(record);
    }

    public static CampaignResult Merge(string path)
    {
        using var own = new CommandJournal([]);
        return Ledger.Decide(ShardSearch.ReadShards([path], own, new([], [], []), FaultCatalogue.All));
    }
}
