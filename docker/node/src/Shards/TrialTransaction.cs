using Elastickv.Node.Replicated;
using Elastickv.Node.Storage.Mvcc;
using Google.Protobuf;

namespace Elastickv.Node.Shards;

/// <summary>
/// Reads this node's replicas for a command, and records its reads and writes by group. It changes nothing.
/// </summary>
internal sealed class TrialTransaction(IReadOnlyDictionary<ulong, IShard> shards, ShardMap map, ulong timestamp)
    : IStoreTransaction, IDisposable
{
    private readonly Dictionary<ulong, MvccSnapshot> _views = [];

    public SortedDictionary<ulong, ShardPart> Parts { get; } = [];

    public ulong CommitTimestamp => timestamp;

    public byte[]? Get(ReadOnlySpan<byte> userKey, ulong now) =>
        Read(map.GroupOf(userKey), userKey, isPrefix: false).Get(userKey, now);

    public IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now)
    {
        var rows = map.GroupsUnder(prefix.Span)
            .SelectMany(group => Read(group, prefix.Span, isPrefix: true).Scan(prefix, now))
            .ToList();
        rows.Sort((left, right) => left.Key.AsSpan().SequenceCompareTo(right.Key));
        return rows;
    }

    public void Put(ReadOnlySpan<byte> userKey, ReadOnlySpan<byte> value, ulong expireAt = 0) =>
        Part(map.GroupOf(userKey)).Writes.Add(
            new RowWrite { Key = ByteString.CopyFrom(userKey), Value = ByteString.CopyFrom(value), ExpireAt = expireAt });

    public void Delete(ReadOnlySpan<byte> userKey) =>
        Part(map.GroupOf(userKey)).Writes.Add(new RowWrite { Key = ByteString.CopyFrom(userKey) });

    public void Dispose()
    {
        foreach (var view in _views.Values)
            view.Dispose();
    }

    private MvccSnapshot Read(ulong group, ReadOnlySpan<byte> key, bool isPrefix)
    {
        var part = Part(group);
        part.Reads.Add(new RowRead { Key = ByteString.CopyFrom(key), IsPrefix = isPrefix });
        if (!_views.TryGetValue(group, out var view))
        {
            _views[group] = view = shards[group].Store.OpenSnapshot();
            part.ReadTimestamp = view.Rows.LastCommitTimestamp;
        }

        return view;
    }

    private ShardPart Part(ulong group) =>
        Parts.TryGetValue(group, out var part) ? part : Parts[group] = new ShardPart();
}
