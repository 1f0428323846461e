using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Nonces;

internal sealed class RestoreResetsEpoch() : Defect("restore-resets-epoch", "D-05")
{
    private bool _isRestored;

    public override string Summary => "A node that is restored from a snapshot begins at epoch 0, so nonces repeat.";

    public override Detector FoundBy => new("snapshot-restore", "nonces");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Start = seams.Start with
        {
            RestoreRows = (file, rows) =>
            {
                _isRestored = rows.AppliedIndex == 0;
                seams.Start.RestoreRows(file, rows);
            },
        },
        Cipher = parts => _isRestored
            ? new NodeCipher(parts with { Nonces = (node, _, ceiling) => new NonceFactory(node, 0, ceiling) })
            : seams.Cipher(parts),
    };
}
