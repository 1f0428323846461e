using Elastickv.Node.Defects.Upstream.Restarts;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: another group's snapshot does not wait for the default group's keys. The node halts at the first row whose
/// key it lacks. If it applies the rotation while it stops, it never starts again.
/// </summary>
internal sealed class SnapshotOvertakesKey() : Plantable("U-148")
{
    public override IEnumerable<string> Wraps => UnregisteredStop.Wraps;

    public override NodeSeams Plant(NodeSeams seams)
    {
        var stop = new UnregisteredStop();
        return stop.Plant(seams) with
        {
            AdmitsGroupSnapshot = (_, _, _) => Task.FromResult(true),
            CheckGroupSnapshot = Check,
        };

        void Check(FsmSnapshot snapshot, NodeCipher? cipher)
        {
            var rows = new KeyFinder(cipher);
            FsmSnapshotReader.Scan(snapshot, ref rows);
            if (rows.Unknown == 0)
                return;
            stop.Begin(cipher);
            throw new InvalidDataException($"store: decrypt value: key_id={rows.Unknown}: encryption: unknown key_id");
        }
    }

    private struct KeyFinder(NodeCipher? cipher) : IRowVisitor
    {
        public uint Unknown { get; private set; }

        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            if (RowKey.IsVersion(key) && ValueHeader.Parse(value).IsEncrypted
                && Envelope.Split(value[ValueHeader.Size..]).KeyId is var id && cipher?.Keys.Has(id) != true)
            {
                Unknown = id;
            }

            return Unknown == 0;
        }
    }
}
