using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Clients;

internal sealed class ForwardRetried() : Defect("forward-retried", "D-181")
{
    public override string Summary =>
        "A forwarded write is retried when the leader's response is lost, so it can be applied twice.";

    public override Detector FoundBy => new("duplicate-forward", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { AfterLostForward = RouteOutcome.NotDone };
}
