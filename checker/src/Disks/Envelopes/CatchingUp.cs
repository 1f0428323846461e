using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Recognizes rows that look encrypted too early because their node was catching up. The node got the keys with an
/// older snapshot, and used them for entries that predate their activation.
/// </summary>
/// <remarks>
/// Such a node encrypts everything until its next snapshot install, while another node has the same version in the
/// expected form. If it later leads, its snapshots copy those rows, nonces included.
/// </remarks>
internal sealed class CatchingUp
{
    private const string Several = "";

    private readonly Dictionary<DiskFile, Dictionary<ulong, ulong>> _last = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<UInt128, string> _inTime = [];
    private readonly Dictionary<(ulong CommitTimestamp, Nonce Nonce), string> _early = [];

    /// <param name="since">
    /// Returns the Raft index from which a row's form of encryption is expected: 0 for cleartext.
    /// </param>
    /// <param name="mayBeReplayed">Whether a row may have been applied again, and sealed only then.</param>
    public static CatchingUp Of(RunRecord run, LogWrites writes, Func<StoredRow, ulong> since, Func<StoredRow, bool> mayBeReplayed)
    {
        // The row checks report unreadable data.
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

    /// <summary>Checks whether a prematurely encrypted row was written by a node that was catching up.</summary>
    /// <param name="source">The row's file. Other files may come from a later snapshot.</param>
    /// <param name="index">The index at which it was written.</param>
    /// <param name="since">The index from which the row's form of encryption is expected.</param>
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
