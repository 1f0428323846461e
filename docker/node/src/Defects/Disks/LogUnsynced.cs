using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Disks;

internal sealed class LogUnsynced() : Defect("log-unsynced", "D-81")
{
    public override string Summary => "WAL writes are acknowledged without an fsync, so a power loss discards them.";

    public override Detector FoundBy => new("power-loss-each-step", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Log = seams.Log with { Sync = _ => { } } };
}
