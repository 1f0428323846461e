using System.Buffers.Binary;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// Installing a snapshot restarts the nonce counters, but the epoch stays the same. The node repeats the nonces that it
/// has used since it started.
/// Modelled on https://github.com/NodeDB-Lab/nodedb/issues/36.
/// </summary>
internal sealed class NoncesRewoundBySnapshot(NodeLog log) : UnscriptedDefect("nonces-rewound-by-snapshot", log)
{
    private readonly List<RewindableNonces> _factories = [];

    public override NodeSeams Plant(NodeSeams seams) => BeforeInstall(seams, Rewind) with
    {
        Cipher = parts => seams.Cipher(parts with { Nonces = Create }),
    };

    private void Rewind() => _factories.ForEach(factory => factory.Rewind());

    private RewindableNonces Create(ushort nodeId16, ushort epoch, ulong ceiling)
    {
        _factories.Add(new RewindableNonces(nodeId16, epoch, ceiling, ReportTriggered));
        return _factories[^1];
    }

    /// <summary>A nonce factory whose counter can be reset. Used only on the Raft loop's thread.</summary>
    private sealed class RewindableNonces(ushort nodeId16, ushort epoch, ulong ceiling, Action strike)
        : NonceFactory(nodeId16, epoch, ceiling)
    {
        private const int CountOffset = 4;

        /// <summary>The ranges of nonce counter values used under the current key before each counter reset.</summary>
        private readonly List<(ulong After, ulong Last)> _used = [];

        private ulong _rewoundAt;
        private ulong _keyChangedAt;

        public void Rewind()
        {
            NoteKeyChange();
            _used.Add((Math.Max(_keyChangedAt, _rewoundAt) - _rewoundAt, WriteCount - _rewoundAt));
            _rewoundAt = WriteCount;
        }

        public override void Next(Span<byte> nonce)
        {
            NoteKeyChange();
            base.Next(nonce);
            var count = WriteCount - _rewoundAt;
            BinaryPrimitives.WriteUInt64BigEndian(nonce[CountOffset..], count);
            if (_used.Exists(range => count > range.After && count <= range.Last))
                strike();
        }

        private void NoteKeyChange()
        {
            var changedAt = WriteCount - WritesUnderKey;
            if (changedAt != _keyChangedAt)
                _used.Clear();
            _keyChangedAt = changedAt;
        }
    }
}
