using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Registry;

/// <summary>Every writer that any disk of a run shows as registered: in a row of a snapshot or store, or in an entry of the log.</summary>
internal sealed class KnownWriters
{
    private readonly Dictionary<(uint KeyId, ushort Node), ushort> _lastSeen = [];

    private readonly Dictionary<(uint KeyId, ushort Node), ushort> _firstSeen = [];
    private readonly Dictionary<(uint KeyId, ushort Node, ushort Epoch), ulong> _entries = [];
    private readonly Dictionary<uint, ulong> _begun = [];
    private readonly HashSet<(uint KeyId, ushort Node, ushort Epoch)> _came = [];

    public static KnownWriters Of(RunRecord run, DiskKeys keys)
    {
        // Other checkers report unreadable data.
        var ignored = new AuditNotes();
        var writers = new KnownWriters();
        var committed = CommittedLog.Of(run);
        foreach (var image in run.Disks)
        {
            DiskWalk.Rows(image, ignored, source =>
            {
                foreach (var row in source.Survey().Registry)
                {
                    if (RegistryRow.Parse(row) is { } parsed)
                        writers.Add(parsed.KeyId, parsed.Node, parsed.FirstSeen, parsed.LastSeen);
                }
            });
            foreach (var entry in KeyEntries.Of(image, keys).All)
            {
                // Lost entries register no writer.
                if (OpenedEntries.EncryptionOf(entry, keys) is { } found && !committed.IsLost(entry))
                    writers.Add(entry.Index, found);
            }
        }

        return writers;
    }

    public int Count => _lastSeen.Count;

    /// <summary>The last epoch that a writer registered under a key, or null when it never did.</summary>
    public ushort? LastSeen(uint keyId, ushort node) =>
        _lastSeen.TryGetValue((keyId, node), out var epoch) ? epoch : null;

    /// <summary>The first epoch that a writer registered under a key, or null when it never did.</summary>
    public ushort? FirstSeen(uint keyId, ushort node) => _firstSeen.TryGetValue((keyId, node), out var epoch) ? epoch : null;

    /// <summary>
    /// Checks whether a nonce's writer and epoch were registered by the entry that introduced the key, rather than
    /// later.
    /// </summary>
    public bool WasRegisteredAtIntroduction(uint keyId, Nonce nonce) => _came.Contains((keyId, nonce.Node, nonce.Epoch));

    /// <summary>Returns the index of the entry that introduced a key, or null if no log holds it.</summary>
    public ulong? BroughtAt(uint keyId) => _begun.TryGetValue(keyId, out var index) ? index : null;

    /// <summary>Whether any entry registers a writer in an epoch.</summary>
    public bool IsLogged(uint keyId, ushort node, ushort epoch) => _entries.ContainsKey((keyId, node, epoch));

    /// <summary>
    /// Returns the index of the first entry that registered a nonce's writer and epoch. Null if there is none, or if
    /// the logs do not reach back to the key's introduction.
    /// </summary>
    public ulong? RegisteredAt(uint keyId, Nonce nonce) =>
        _begun.ContainsKey(keyId) && _entries.TryGetValue((keyId, nonce.Node, nonce.Epoch), out var index) ? index : null;

    private void Add(ulong index, EncryptionEntry entry)
    {
        foreach (var writer in entry.Registrations)
        {
            var node = FullNodeId.Short(writer.FullNode);
            _entries[(writer.KeyId, node, writer.Epoch)] = Math.Min(index, _entries.GetValueOrDefault((writer.KeyId, node, writer.Epoch), ulong.MaxValue));
            Add(writer.KeyId, node, writer.Epoch, writer.Epoch);
            if (entry.Kind is not (EncryptionEntryKind.Bootstrap or EncryptionEntryKind.Rotation))
                continue;
            _begun[writer.KeyId] = Math.Min(index, _begun.GetValueOrDefault(writer.KeyId, ulong.MaxValue));
            _came.Add((writer.KeyId, node, writer.Epoch));
        }
    }

    private void Add(uint keyId, ushort node, ushort first, ushort last)
    {
        _firstSeen[(keyId, node)] = Math.Min(first, _firstSeen.GetValueOrDefault((keyId, node), ushort.MaxValue));
        _lastSeen[(keyId, node)] = Math.Max(last, _lastSeen.GetValueOrDefault((keyId, node)));
    }
}
