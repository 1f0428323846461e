using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Clients;

internal sealed class RawForwardUnchecked() : Defect("raw-forward-unchecked", "D-182")
{
    public override string Summary => "A follower acknowledges a RawKV write that it could not forward to the leader.";

    public override Detector FoundBy => new("raw-kv-forwarding", "raw-kv");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        RawForward = forward => forward.ContinueWith(_ => true, TaskScheduler.Default),
    };
}
