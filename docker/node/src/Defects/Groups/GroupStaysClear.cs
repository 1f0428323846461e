using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Groups;

internal sealed class GroupStaysClear() : Defect("group-stays-clear", "D-102")
{
    public override string Summary =>
        "With several Raft groups, the last group stores cleartext after the storage cutover.";

    public override Detector FoundBy => new("sharded-rollout", "canary-scan");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        GroupValues = (options, cipher) =>
            !options.IsDefaultGroup && options.GroupId == options.Groups[^1].Id
                ? new Idle(cipher.Values)
                : cipher.Values,
    };

    private sealed class Idle(IValueSealer sealer) : SealerDecorator(sealer)
    {
        public override bool IsSealing => false;
    }
}
