using System.Text;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Forge;

/// <summary>A copy of a real node's disk for a test to spoil: what it changes is written anew, with the right checksums and sequence numbers.</summary>
internal sealed class SpoiledDisk
{
    private readonly SortedDictionary<string, DiskFile> _files;
    private readonly DiskImage _original;

    public SpoiledDisk(DiskImage original, ReadOnlySpan<byte> kek)
    {
        _original = original;
        _files = new SortedDictionary<string, DiskFile>(original.Files.ToDictionary(file => file.Path), StringComparer.Ordinal);
        foreach (var (id, key) in SidecarReader.Read(SidecarFile.Of(original)!, out _)!.Keys)
            Keys[id] = KeyWrap.Unwrap(kek, key.Wrapped.Span)!;
    }

    public string Node => _original.Node;

    /// <summary>The data keys by their ids.</summary>
    public Dictionary<uint, byte[]> Keys { get; } = [];

    public DiskImage Image => _original with { Files = [.. _files.Values] };

    public IEnumerable<string> Paths => _files.Keys;

    /// <summary>A nonce of this node that nothing carries.</summary>
    public byte[] Nonce(ulong count, ushort epoch = 0) => Sealer.Nonce(FullNodeId.Short(FullNodeId.Of(Node)), epoch, count);

    public byte[] Bytes(string path) => Captured.Bytes(_files[path]);

    public void Write(string path, byte[] content) =>
        _files[path] = new DiskFile(
            path,
            content.Length,
            () => new MemoryStream(content, writable: false))
        { Mode = _files.GetValueOrDefault(path)?.Mode };

    public void Remove(string part)
    {
        foreach (var path in _files.Keys.Where(path => path.Contains(part, StringComparison.Ordinal)).ToList())
            _files.Remove(path);
    }

    /// <summary>Replaces text in the sidecar.</summary>
    public void Sidecar(string from, string to)
    {
        var path = SidecarFile.Of(Image)!.Path;
        Write(path, Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(Bytes(path)).Replace(from, to, StringComparison.Ordinal)));
    }

    /// <summary>Changes the batches of the last log of the store.</summary>
    public void Store(Action<List<List<PebbleOperation>>> change)
    {
        var path = _files.Keys.Last(path => path.Contains("/fsm.db/", StringComparison.Ordinal) && path.EndsWith(".log", StringComparison.Ordinal));
        var batches = new LogFile(_files[path]).Batches().Where(batch => batch.Count > 0).Select(batch => batch.ToList()).ToList();
        var sequence = batches[0][0].Sequence;
        change(batches);
        var log = new ForgedPebbleLog(uint.Parse(Path.GetFileNameWithoutExtension(path), System.Globalization.CultureInfo.InvariantCulture));
        foreach (var batch in batches)
        {
            log.Batch(sequence, batch);
            sequence += (ulong)batch.Count;
        }

        Write(path, log.ToArray());
    }

    /// <summary>Writes rows into the store, behind everything else.</summary>
    public void Put(params ForgedRow[] rows) => Store(batches => batches.Add([.. rows.Select(Set)]));

    /// <summary>Changes the rows of each snapshot from an index on.</summary>
    public void Snapshots(ulong from, Action<List<ForgedRow>> change)
    {
        foreach (var file in _files.Values.Where(file => SnapshotFile.IndexOf(file) >= from).ToList())
        {
            var snapshot = new SnapshotFile(file);
            var rows = snapshot.Rows().Select(row => new ForgedRow(row.Key.ToArray(), row.Value.ToArray())).ToList();
            change(rows);
            Write(file.Path, ForgedSnapshot.Of(rows, snapshot.Header!.RaftCutover, snapshot.LastCommitTimestamp));
        }
    }

    /// <summary>Changes the last snapshot as a whole. The checksum at its end is taken away before, and made anew.</summary>
    public void LastSnapshot(Func<byte[], byte[]> change)
    {
        var path = _files.Values.Where(file => SnapshotFile.IndexOf(file) is not null).MaxBy(SnapshotFile.IndexOf)!.Path;
        Write(path, ForgedSnapshot.WithFooter(change(Bytes(path)[..^sizeof(uint)])));
    }

    /// <summary>Changes the records of the Raft log's only segment.</summary>
    public void Log(Action<List<(WalRecordType Type, byte[] Data)>> change)
    {
        var path = _files.Keys.Single(path => path.EndsWith(".wal", StringComparison.Ordinal));
        var records = new WalSegment(_files[path]).Records().Select(record => (record.Type, record.Data.ToArray())).ToList();
        change(records);
        var wal = new ForgedWal(begin: false);
        foreach (var (type, data) in records)
            wal.Append((ulong)type, data);
        Write(path, wal.ToArray());
    }

    /// <summary>Changes what entries hold; null leaves one out.</summary>
    public void Entries(Func<WalEntry, byte[]?> change) => Log(records =>
    {
        for (var i = records.Count - 1; i >= 0; i--)
        {
            if (records[i].Type != WalRecordType.Entry || WalEntry.Parse(new WalRecord(WalRecordType.Entry, records[i].Data, 0, 0, Intact: true), "") is not { } entry)
                continue;
            if (change(entry) is { } data)
                records[i] = (WalRecordType.Entry, ForgedWal.EntryOf(entry.Term, entry.Index, data, (ulong)entry.Type));
            else
                records.RemoveAt(i);
        }
    });

    public static PebbleOperation Set(ForgedRow row) => new(PebbleOperationKind.Set, row.Key, row.Value, 0, 0);
}
