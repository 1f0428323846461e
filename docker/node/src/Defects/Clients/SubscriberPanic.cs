using Elastickv.Node.Logging;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Clients;

internal sealed class SubscriberPanic() : Defect("subscriber-panic", "D-182")
{
    public override string Summary => "The node panics when a connection that has sent SUBSCRIBE is closed.";

    public override Detector FoundBy => new("rogue-client", "refusals");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Protocols = seams.Protocols with { AfterSubscriberLeft = Crash } };

    private static void Crash() => GoPanic.Crash(GoPanic.Format("use of a closed connection"));
}
