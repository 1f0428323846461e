using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Forge;

/// <summary>
/// Two nodes with three Raft groups each, after the storage cutover (index 100 of group 1) and a storage rotation from
/// key 1 to key 3. Each group has written two values in cleartext and one with each key. Groups 2 and 3 encrypted rows
/// below index 100 and wrote cleartext above it, respectively, which is correct for them.
/// </summary>
internal sealed class ForgedGroups
{
    private static readonly string[] Nodes = ["n1", "n2"];
    private static readonly ulong[] FirstIndexes = [0, 98, 10, 500];

    private readonly ForgedCluster _cluster = new();
    private readonly List<Canary> _canaries = [];
    private readonly Dictionary<(string Node, int Group), List<ForgedRow[]>> _batches = [];
    private readonly Dictionary<int, List<ForgedEntry>> _logs = [];
    private ulong _clock;

    public ForgedGroups()
    {
        for (var group = 1; group <= 3; group++)
        {
            _logs[group] = [];
            foreach (var node in Nodes)
                _batches[(node, group)] = [];
        }

        foreach (var (name, phase, key) in new[]
        {
            ("a", Phase.Phase0, 0u), ("b", Phase.Phase0, 0u), ("c", Phase.Phase1, 1u), ("d", Phase.RotatedStorage, 3u),
        })
        {
            for (var group = 1; group <= 3; group++)
                Write(group, $"{name}{group}", phase, key);
        }

        Apply(1, _ => [.. from key in new uint[] { 1, 3 } from node in Nodes select Sketch.Writer(key, node)]);
    }

    /// <summary>The raft cutover in the sidecars; 0 for none.</summary>
    public ulong RaftCutover { get; set; }

    /// <summary>Writes a new value in a group, with a storage key or in cleartext (key 0).</summary>
    /// <param name="group">The group.</param>
    /// <param name="name">The client's key.</param>
    /// <param name="phase">The phase in which it is written.</param>
    /// <param name="key">The storage key.</param>
    /// <param name="counter">The nonce counter; by default the next one.</param>
    /// <param name="storedOn">The nodes that store the row; by default all.</param>
    public void Write(int group, string name, string phase, uint key, ulong? counter = null, string[]? storedOn = null)
    {
        var value = _cluster.Bytes(40);
        var operation = 2 * _canaries.Count;
        _canaries.Add(new Canary(phase, name, value, Acked: true) { Operation = operation, Acknowledgement = operation + 1 });
        var (userKey, version, body) = ("!redis|str|" + name, Sketch.Version(++_clock), Sealer.StringBody(value));
        Apply(group, node => storedOn?.Contains(node) == false ? [] : [Row(node)]);

        ForgedRow Row(string node) => key == 0
            ? Sealer.Clear(userKey, version, body)
            : Sealer.Sealed(
                _cluster.Keys[key], key, Sealer.Nonce(Sketch.Id(node), 1, counter ?? _clock), userKey, version, body);
    }

    /// <summary>Prepares a two-phase transaction on a string.</summary>
    public void Lock(int group, string name)
    {
        var (userKey, version) = ("!txn|lock|!redis|str|" + name, Sketch.Version(++_clock));
        Apply(group, node =>
            [Sealer.Sealed(_cluster.Keys[3], 3, Sealer.Nonce(Sketch.Id(node), 1, _clock), userKey, version, [1])]);
    }

    /// <summary>The run, with the groups that are copied of each node.</summary>
    public RunRecord Run(Func<string, int, bool>? isCopied = null) => TestRun.Of(
        Nodes.Select(node => Image(node, isCopied ?? ((_, _) => true))).ToList(),
        _canaries,
        [Phase.Phase0, Phase.Bootstrapped, Phase.Phase1, Phase.RotatedStorage],
        _cluster.Kek);

    /// <summary>The log entry is of a kind that does not tell its rows, like a step of a transaction.</summary>
    private void Apply(int group, Func<string, ForgedRow[]> rows)
    {
        var index = FirstIndexes[group] + (ulong)_logs[group].Count;
        if (group == 1 && index == ForgedCluster.StorageCutover)
            _logs[group].Add(new ForgedEntry(2, index++, []));
        _logs[group].Add(new ForgedEntry(2, index, Sealer.Proposal(index, [0, 0x10, 1])));
        foreach (var node in Nodes)
            _batches[(node, group)].Add([.. rows(node), Sketch.Applied(index)]);
    }

    private DiskImage Image(string node, Func<string, int, bool> isCopied)
    {
        var sidecar = _cluster.SidecarText(1)
            .Replace("cutover_index\": 200", $"cutover_index\": {RaftCutover}", StringComparison.Ordinal);
        var disk = new Disk(node).With("encryption/keys.json", Encoding.UTF8.GetBytes(sidecar));
        foreach (var (group, log) in _logs.Where(pair => isCopied(node, pair.Key)))
        {
            var wal = new ForgedWal();
            log.ForEach(entry => wal.Entry(entry.Term, entry.Index, entry.Data));
            wal.Append(3, [.. ForgedWal.Field(1, 2), .. ForgedWal.Field(3, log[^1].Index)]);
            var store = new ForgedPebbleLog(4);
            var sequence = 1UL;
            foreach (var batch in _batches[(node, group)])
            {
                store.Batch(sequence, [.. batch.Select(row => (row.Key, row.Value))]);
                sequence += (ulong)batch.Length;
            }

            disk.With($"data/{node}/group-{group}/wal/0000000000000000-0000000000000000.wal", wal.ToArray())
                .With($"data/{node}/group-{group}/fsm.db/000004.log", store.ToArray());
        }

        return disk.Image;
    }
}
