using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Tells rows that were sealed too early from those of a node that was behind: it got the keys with a snapshot from before the entry that brought them into use, and seals with them what it
/// applies next. Such a node seals everything from there on, until it gets another snapshot, and another node, which was not behind, has the same version as it should be.
/// If the node that was behind leads later, its snapshots copy those rows to the others, with their nonces.
/// </summary>
internal sealed class CatchingUp
{
    private const string Several = "";

    private readonly Dictionary<DiskFile, Dictionary<ulong, ulong>> _last = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<UInt128, string> _inTime = [];
    private readonly Dictionary<(ulong CommitTimestamp, Nonce Nonce), string> _early = [];

    /// <param name="run">The disks.</param>
    /// <param name="writes">Where versions were written.</param>
    /// <param name="since">From which index on a version is to be stored as this row is: 0 for one in clear.</param>
    /// <param name="mayBeReplayed">Whether a row may have been applied again, and sealed only then.</param>
    public static CatchingUp Of(RunRecord run, LogWrites writes, Func<StoredRow, ulong> since, Func<StoredRow, bool> mayBeReplayed)
    {
        // What cannot be read here is reported when the rows are judged.
        var ignored = new AuditNotes();
        var rows = new CatchingUp();
        foreach (var image in run.Disks)
        {
            DiskWalk.Rows(image, ignored, source =>
            {
                foreach (var row in source.Read().Where(row => row.Kind == RowKind.Version && row.Header.IsLegal && !row.Header.IsTombstone))
                {
                    var index = writes.IndexesOf(row)?.First;
                    if (index is null)
                        continue;
                    var begun = since(row);
                    rows.Add(source, row, index.Value, begun, begun < index || mayBeReplayed(row));
                }
            });
        }

        return rows;
    }

    /// <summary>Whether a version that a node sealed before its time was sealed while the node was catching up.</summary>
    /// <param name="source">Where the row is: another file of the node may hold what a later snapshot brought, in which all is as it should be.</param>
    /// <param name="row">The version.</param>
    /// <param name="index">The index at which it was written.</param>
    /// <param name="since">From which index on it is to be stored as it is.</param>
    public bool Explains(RowSource source, StoredRow row, ulong index, ulong since) =>
        _inTime.TryGetValue(RowDigest.OfKey(row), out var node)
        && (node != source.Image.Node || _early.GetValueOrDefault(Identify(row)) is Several)
        && !_last[source.File].Any(last => last.Key < since && last.Value > index);

    private static (ulong CommitTimestamp, Nonce Nonce) Identify(StoredRow row) =>
        (row.CommitTimestamp, Nonce.Parse(new Envelope(row.Body).NonceBytes));

    private static void NoteHolder<TKey>(Dictionary<TKey, string> holders, TKey key, string node)
        where TKey : notnull =>
        holders[key] = holders.TryGetValue(key, out var known) && known != node ? Several : node;

    private void Add(RowSource source, StoredRow row, ulong index, ulong since, bool isInTime)
    {
        if (!_last.TryGetValue(source.File, out var lasts))
            _last[source.File] = lasts = [];
        lasts[since] = Math.Max(lasts.GetValueOrDefault(since), index);
        if (isInTime)
            NoteHolder(_inTime, RowDigest.OfKey(row), source.Image.Node);
        else if (row.Header.IsSealed && Envelope.Fits(row.Body))
            NoteHolder(_early, Identify(row), source.Image.Node);
    }
}
