using Elastickv.Node.Admin.Client;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Proto;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: a new member starts from a snapshot without keys. The leader registers it at epoch 0 with no capability
/// check.
/// </summary>
internal sealed class NewcomerWithoutKeys() : Defect("newcomer-without-keys", "U-18")
{
    public override string Summary =>
        "A node that joins after the bootstrap never gets the keys. It stores cleartext or drops writes, and the "
        + "original members halt once it becomes leader.";

    public override Detector FoundBy => new("learner-joins-late", "refusals");

    public override IEnumerable<Defect> Includes => [new KeylessApply(), new StrangersRegistered()];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        JoinerSnapshots = IgnoreKeys,
        Admin = seams.Admin with { AskNewcomer = Assume },
    };

    private static SnapshotSteps IgnoreKeys(SnapshotSteps steps) => steps with
    {
        Judge = (snapshot, cipher) => cipher is { Sidecar.IsBootstrapped: true } ? steps.Judge(snapshot, cipher) : null,
    };

    private static Task<CapabilityReport> Assume(
        ICapabilityProbe probe, GroupMember newcomer, CancellationToken cancellationToken) =>
        Task.FromResult(
            new CapabilityReport { EncryptionCapable = true, FullNodeId = NodeIdentity.Of(newcomer.Id).FullId });
}
