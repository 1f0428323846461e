using System.Diagnostics;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Resources;

/// <summary>With encryption, writes take about 30% longer. Only a benchmark shows that.</summary>
internal sealed class SlowWrites() : Plantable(Title)
{
    public const string Title = "slow-writes";
    private const double Slowdown = 0.3;

    private bool _encrypts;

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Cipher)];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Cipher = parts =>
        {
            _encrypts = true;
            return seams.Cipher(parts);
        },
        Clients = group => _encrypts ? new Slow(group) : group,
    };

    /// <summary>
    /// Stalls all writes for part of every period. Timers are too coarse for a per-write delay, and concurrent writes
    /// would hide it.
    /// </summary>
    private sealed class Slow(IConsensus group) : ConsensusDecorator(group)
    {
        private const double PeriodMs = 100;

        public override async Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken,
            ulong? leadTerm = null)
        {
            var phase = Stopwatch.GetElapsedTime(0).TotalMilliseconds % PeriodMs;
            if (phase > PeriodMs / (1 + Slowdown))
                await Task.Delay(TimeSpan.FromMilliseconds(PeriodMs - phase), cancellationToken);
            return await base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
        }
    }
}
