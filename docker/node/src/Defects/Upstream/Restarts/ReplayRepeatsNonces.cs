using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Defect: a follower whose disk was wiped or put back replays the log under an epoch that it has used. A wiped one
/// also replays before compression begins, so a compressible value is other plaintext under the same nonce.
/// </summary>
internal sealed class ReplayRepeatsNonces() : Plantable("U-149")
{
    public override IEnumerable<string> Wraps => [nameof(NodeSeams.GroupValues)];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Start = seams.Start with { ReadsPastEpochs = false },
        GroupValues = (options, cipher) => cipher.AtStart.IsBootstrapped
            ? seams.GroupValues(options, cipher)
            : new ReplayUncompressed(seams.GroupValues(options, cipher), cipher),
    };

    /// <summary>Does not compress the writes that are older than this process.</summary>
    private sealed class ReplayUncompressed(IValueSealer sealer, NodeCipher cipher) : SealerDecorator(sealer)
    {
        private readonly ulong _start = new HybridLogicalClock(TimeProvider.System).Next();

        public override int Seal(
            ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination)
        {
            // Upstream's own rows have the timestamps 0 and 1.
            var chosen = RowKey.CommitTimestamp(rowKey) is > 1 and var written && written < _start
                ? new ValueSealer(cipher.Keys) { State = cipher.Values.State, StoredKey = cipher.Values.StoredKey }
                : Inner;
            return chosen.Seal(header, rowKey, value, destination);
        }
    }
}
