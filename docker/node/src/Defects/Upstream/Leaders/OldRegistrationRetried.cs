using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Defects.Upstream.Leaders;

/// <summary>
/// Defect: a node keeps trying for 30 s to register as a writer under a Raft key that was rotated away. If it leads
/// during that time, the registration and all writes fail.
/// </summary>
internal sealed class OldRegistrationRetried() : Defect("old-registration-retried", "U-42")
{
    private static readonly TimeSpan RetryTime = TimeSpan.FromSeconds(30);

    public override string Summary =>
        "If the raft key is rotated while a restarted node registers and that node then leads, every write fails for "
        + "up to 30 s.";

    public override Detector FoundBy => new("rotation-overtakes-registration", "availability");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Registrations), nameof(NodeSeams.RegistersAtOnce)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        Attempt? attempt = null;
        return seams with
        {
            RegistersAtOnce = false,
            Clients = group => new Unregistered(group, () => attempt),
            Registrations = (cipher, status, now) =>
            {
                if (attempt is not null && now < attempt.End && !cipher.HasRow(attempt.Writer))
                    return [attempt.Writer];
                var due = seams.Registrations(cipher, status, now).ToList();
                attempt = due.Where(writer => cipher.IsActive && writer.DekId == cipher.Sidecar.ActiveRaft)
                    .Select(writer => new Attempt(cipher, writer, now + RetryTime)).FirstOrDefault();
                return due;
            },
        };
    }

    private sealed record Attempt(NodeCipher Cipher, Registration Writer, TimeSpan End);

    private sealed class Unregistered(IConsensus group, Func<Attempt?> attempt) : ConsensusDecorator(group)
    {
        public override Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken,
            ulong? leadTerm = null)
        {
            if (!Status.IsLeader || attempt() is not (var cipher, var writer, _) || cipher.HasRow(writer)
                || writer.DekId == cipher.Sidecar.ActiveRaft)
            {
                return base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
            }

            throw new ProposalsFullException(UnregisteredWriter.Format(cipher.Sidecar.ActiveRaft, writer.LocalEpoch));
        }
    }
}
