using Elastickv.Node.Admin;
using Elastickv.Node.Admin.Services;
using Elastickv.Node.Consensus;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: a follower started before storage encryption begins encrypts rows before registering its nonce epoch. A
/// sidecar rebuilt from the writer registry then reuses those rows' nonces.
/// </summary>
internal sealed class EncryptsBeforeRegistering() : Defect("encrypts-before-registering", "U-27")
{
    /// <summary>
    /// How long after encryption begins the node registers its epoch. Longer than the real elastickv's 1 s, so that the
    /// bug also shows on a busy machine.
    /// </summary>
    private static readonly TimeSpan Poll = TimeSpan.FromSeconds(1.9);

    public override string Summary =>
        "A node encrypts rows before it has registered its epoch, so a sidecar rebuilt from the registry reuses nonces.";

    public override Detector FoundBy => new("unregistered-epoch", "nonces");

    public override IEnumerable<string> Wraps =>
        [nameof(NodeSeams.Registrations), nameof(NodeSeams.Cipher), nameof(AdminSteps.Writers)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        TimeSpan? cutoverSeen = null;
        return seams with
        {
            Cipher = parts => seams.Cipher(parts with { RegistersEarly = false }),
            Admin = seams.Admin with
            {
                Writers = (group, state) => new Unregistered(seams.Admin.Writers(group, state), group, state),
            },
            Registrations = (cipher, status, now) =>
            {
                var sidecar = cipher.Sidecar;
                cutoverSeen ??= sidecar.StorageEnvelopeActive ? now : null;
                var isDue = status.IsLeader || cipher.AtStart.StorageEnvelopeActive || now - cutoverSeen >= Poll;
                return seams.Registrations(cipher, status, now)
                    .Where(writer => isDue || writer.DekId != sidecar.ActiveStorage);
            },
        };
    }

    /// <summary>
    /// Until encryption is on, accepts the leader's outdated registered nonce epoch in admin proposals. An operator can
    /// see no other epoch.
    /// </summary>
    private sealed class Unregistered(WriterChecks inner, IConsensus group, IEncryptionState state)
        : WriterChecks(group, state)
    {
        public override void RequireProposer(Registration proposer, Sidecar sidecar, uint active)
        {
            var isOn = active == sidecar.ActiveStorage
                ? sidecar.StorageEnvelopeActive
                : sidecar.RaftEnvelopeCutoverIndex != 0;
            if (isOn || !IsSelf(proposer) || proposer.LocalEpoch != RegisteredEpoch(active, proposer))
                inner.RequireProposer(proposer, sidecar, active);
        }

        public override void RequireEpoch(Registration writer, int realEpoch) => inner.RequireEpoch(writer, realEpoch);
    }
}
