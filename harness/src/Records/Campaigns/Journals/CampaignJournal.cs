using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Releases;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>The journal of a running campaign, with those that it resumes. This class is thread-safe.</summary>
internal sealed class CampaignJournal : IDisposable
{
    private readonly CampaignFolder _folder;
    private readonly CommandJournal _own;
    private readonly Lock _lock = new();

    /// <summary>Its lock keeps a second command out of the folder.</summary>
    private readonly Journal<CampaignEntry> _runList;

    /// <exception cref="StoreException">Another command runs the campaign, or its journals are damaged.</exception>
    public CampaignJournal(CampaignFolder folder, CommandJournal own, ImmutableArray<Fault> faults)
    {
        (_folder, _own, _runList) = (folder, own, new(folder.RunList));
        try
        {
            // The files of a release are about to be replaced by views.
            if (!JournalFiles.AreIn(folder.Root) && OldCampaign.Convert(folder, faults) is { } converted)
                JournalFiles.Write(converted);
            own.Earlier = JournalFiles.Read(folder.Root, faults).ConvertAll(RunLocator.Relocate);
            own.KeepIn(folder.Root);
        }
        catch
        {
            _runList.Dispose();
            throw;
        }
    }

    public List<StoredJournal> Earlier => _own.Earlier;

    /// <summary>The attempts before the campaign was resumed.</summary>
    public List<CampaignEntry> Resumed =>
        [.. Earlier.SelectMany(one => one.All<JournalRecord.RunEnded>(), (_, run) => run.Entry)];

    /// <summary>
    /// Lists the attempts that count as made. Only a resumed campaign tries again one that was given up.
    /// </summary>
    public IEnumerable<JournalRecord.RunEnded> ListAttempts() => Earlier
        .SelectMany(one => one.All<JournalRecord.RunEnded>()).Where(run => run.Verdict is not null)
        .Concat(_own.Stored.All<JournalRecord.RunEnded>().Where(run => run.Verdict is not null || run.Entry.GivenUp));

    public CampaignResult Decide(params IEnumerable<JournalRecord> assumed) =>
        Ledger.Decide([.. Earlier, _own.Stored.With(assumed)]);

    /// <summary>Adds a record durably, and brings the files that show it up to date.</summary>
    /// <exception cref="IOException">The journal cannot be written.</exception>
    public void Add(JournalRecord record)
    {
        lock (_lock)
        {
            _own.Add(record);
            _own.Flush();
            if (record is JournalRecord.RunEnded run)
            {
                _runList.Append(run.Entry);
                CampaignViews.WriteVerdict(_folder, run);
            }
            else if (record is JournalRecord.Planned plan)
            {
                CampaignViews.WritePlan(_folder, plan);
            }

            if (record is not (JournalRecord.RunBegan or JournalRecord.RunEnded or JournalRecord.Answered)
                && _own.Stored.Plan is not null)
                CampaignViews.WriteStages(_folder, Decide());
        }
    }

    public void Dispose() => _runList.Dispose();
}
