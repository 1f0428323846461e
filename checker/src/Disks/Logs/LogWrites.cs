using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>
/// What the committed entries that any log still holds write: at which index each version was written, and which rows must be there. Versions are unique in a cluster, so an
/// index that one node's log or store shows holds for the rows of all. It needs no list of values.
/// </summary>
internal sealed class LogWrites
{
    /// <summary>More versions and rows than this are not kept: what lies beyond is not judged by its place.</summary>
    public const int Maximum = 4_000_000;

    private readonly Dictionary<ulong, ulong> _indexes = [];
    private readonly Dictionary<UInt128, LoggedRow> _rows = [];
    private readonly HashSet<ulong> _idle = [];

    /// <summary>The rows that the log tells of, by the digest of their key with its version.</summary>
    public IReadOnlyDictionary<UInt128, LoggedRow> Rows => _rows;

    /// <summary>Whether <see cref="Maximum"/> was reached.</summary>
    public bool IsFull => _rows.Count >= Maximum || _indexes.Count >= Maximum;

    /// <param name="run">The disks.</param>
    /// <param name="keys">Opens what is sealed.</param>
    /// <param name="committed">Which entries count.</param>
    /// <param name="versions">What is known of the log as a whole, if <see cref="Rows"/> are wanted, too.</param>
    public static LogWrites Of(RunRecord run, DiskKeys keys, CommittedLog committed, LoggedVersions? versions)
    {
        // What cannot be read here is reported by the checkers that judge it.
        var ignored = new AuditNotes();
        var writes = new LogWrites();
        var requests = new SortedDictionary<ulong, List<WriteRequest>>();
        foreach (var image in run.Disks)
        {
            DiskWalk.Entries(image, ignored, entry =>
            {
                if (requests.ContainsKey(entry.Index) || !committed.IsCommitted(entry) || !OpenedEntries.TryPlain(entry, keys, out var plain))
                    return;
                if (EntryFormat.IsControl(plain))
                    writes._idle.Add(entry.Index);
                var found = WriteRequest.Of(plain.ToArray()).ToList();
                requests[entry.Index] = versions is not null ? found : found.ConvertAll(WithoutValues);
            });
            DiskWalk.Rows(image, ignored, source =>
            {
                if (source is PebbleRows pebble)
                    pebble.Batches(writes.Note);
            });
        }

        writes.Replay(requests, versions);
        return writes;
    }

    /// <summary>The index at which a version was written, or null where that is not known for certain.</summary>
    public ulong? IndexOf(ulong commitTimestamp) => _indexes.TryGetValue(commitTimestamp, out var index) && index != 0 ? index : null;

    /// <summary>
    /// How many entries above one index and up to another need not move the applied index of a store: clock leases,
    /// encryption entries, and requests that may have been refused.
    /// </summary>
    public ulong IdleBetween(ulong above, ulong last) => (ulong)_idle.Count(index => index > above && index <= last);

    private static WriteRequest WithoutValues(WriteRequest request) =>
        request with { Rows = [.. request.Rows.Select(row => row with { Value = null })] };

    /// <summary>A version that seems to have been written at two indexes tells nothing.</summary>
    private void Note(ulong commitTimestamp, ulong index)
    {
        if (_indexes.Count == Maximum)
            return;
        ref var known = ref CollectionsMarshal.GetValueRefOrAddDefault(_indexes, commitTimestamp, out var exists);
        known = exists && known != index ? 0 : index;
    }

    /// <summary>
    /// A request writes nothing if what it read or writes has changed since it began. Only one of which the log shows that nothing did is sure to have left its rows.
    /// </summary>
    private void Replay(SortedDictionary<ulong, List<WriteRequest>> requests, LoggedVersions? versions)
    {
        var changed = new Dictionary<UInt128, ulong>();
        var written = new HashSet<(UInt128 Key, UInt128? Value)>();
        var (last, lastCommands) = (0UL, 0UL);
        var inOrder = requests.SelectMany(entry => entry.Value.Select(request => (entry.Key, request)));
        foreach (var (position, (index, request)) in inOrder.Index())
        {
            var isExact = !request.MayRise || request.Commit > last;
            last = Math.Max(request.Commit, last + 1);

            // Commands do not name their rows, so any that came after the start may have been in the way.
            lastCommands = request.MayRise ? last : lastCommands;
            if (!isExact)
                continue;
            Note(request.Commit, index);
            var isSure = request.Previous == 0
                && request.Commit >= request.Start
                && lastCommands <= request.Start
                && !request.Reads.Concat(request.Rows.Select(row => row.UserKey))
                .Any(key => changed.GetValueOrDefault(RowDigest.Of(key.Span)) > request.Start);
            if (!isSure)
                _idle.Add(index);

            // What the log does not hold any more may have been in the way, too.
            var isCertain = isSure && versions?.HasAll(LoggedVersions.First, index) == true;
            foreach (var row in request.Rows)
            {
                var (key, value) = (RowDigest.Of(row.UserKey.Span), row.Value is { } text ? RowDigest.Of(text.Span) : (UInt128?)null);
                changed[key] = Math.Max(request.Commit, changed.GetValueOrDefault(key));
                if (versions is null)
                    continue;

                // A request that is tried again is known by its rows, and writes nothing if it did the first time.
                var isNew = written.Add((key, value));
                if (IndexOf(request.Commit) != index || _rows.Count >= Maximum)
                    continue;
                _rows[KeyOf(row.UserKey.Span, request.Commit)] = new LoggedRow(
                    index,
                    PrintableKey.Of(row.UserKey.Span),
                    key,
                    request.Commit,
                    value)
                {
                    Request = position,
                    IsCertain = isCertain && isNew,
                    MayBeRefused = !isSure,
                    MayRise = request.MayRise && !versions.HasAll(LoggedVersions.First, index),
                };
            }
        }
    }

    private static UInt128 KeyOf(ReadOnlySpan<byte> userKey, ulong commitTimestamp)
    {
        var key = new byte[userKey.Length + sizeof(ulong)];
        userKey.CopyTo(key);
        BinaryPrimitives.WriteUInt64BigEndian(key.AsSpan(userKey.Length), ~commitTimestamp);
        return RowDigest.Of(key);
    }
}
