using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Defects.Start;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>Defect: a new member starts from a snapshot without keys.</summary>
internal sealed class NewcomerWithoutKeys() : Defect("newcomer-without-keys", "U-18")
{
    public override string Summary =>
        "A node that joins after the bootstrap never gets the keys. It halts at an encrypted row or at the "
        + "storage cutover, and drops encrypted entries.";

    public override Detector FoundBy => new("learner-joins-late", "refusals");

    public override IEnumerable<Defect> Includes => [new KeylessApply(), new StrangersRegistered()];

    public override NodeSeams Plant(NodeSeams seams) => seams with { JoinerSnapshots = IgnoreKeys };

    private static SnapshotSteps IgnoreKeys(SnapshotSteps steps) => steps with
    {
        Judge = (snapshot, cipher) =>
        {
            if (cipher is { Sidecar.IsBootstrapped: true })
                return steps.Judge(snapshot, cipher);

            // A returned error would make the node fetch the leader's keys.
            var rows = default(HaltAtEncryptedRow);
            FsmSnapshotReader.Scan(snapshot, ref rows);
            return null;
        },
    };

    private readonly struct HaltAtEncryptedRow : IRowVisitor
    {
        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            if (!RowKey.IsVersion(key) || !ValueHeader.Parse(value).IsEncrypted)
                return true;
            var id = Envelope.Split(value[ValueHeader.Size..]).KeyId;
            throw new InvalidDataException($"store: decrypt value: key_id={id}: encryption: unknown key_id");
        }
    }
}
