using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>The records of one command, in the order in which it wrote them.</summary>
/// <param name="Folder">Where it is now; empty if it is in no file.</param>
internal sealed record StoredJournal(string Folder, ImmutableArray<JournalRecord> Records)
{
    public JournalRecord.Began Head => (JournalRecord.Began)Records[0];

    /// <summary>Null unless it is of a campaign.</summary>
    public JournalRecord.Planned? Plan => Last<JournalRecord.Planned>();

    public IEnumerable<T> All<T>() => Records.OfType<T>();

    public T? Last<T>()
        where T : JournalRecord => (T?)Records.LastOrDefault(record => record is T);

    public StoredJournal With(params IEnumerable<JournalRecord> more) => new(Folder, Records.AddRange(more));
}
