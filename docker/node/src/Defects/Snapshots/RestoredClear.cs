using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Snapshots;

internal sealed class RestoredClear() : Defect("restored-clear", "D-190")
{
    private NodeCipher? _cipher;

    public override string Summary => "A follower that installs a snapshot stores its values as cleartext.";

    public override Detector FoundBy => new("follower-misses-rotation", "canary-scan");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Cipher = parts => _cipher = new NodeCipher(parts),
        Snapshots = seams.Snapshots with { Restore = (file, rows) => new ClearRows(_cipher!).Restore(file, rows) },
    };
}
