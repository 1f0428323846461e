using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Clients;

internal sealed class FollowerScanRefused() : Defect("follower-scan-refused", "D-182")
{
    public override string Summary => "Every SCAN at a follower fails.";

    public override Detector FoundBy => new("redis-structures", "persistent-errors");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Protocols = seams.Protocols with { FollowerRead = ReadAsync } };

    private static Task<RouteOutcome> ReadAsync(Arguments command, Func<Arguments, Task<RouteOutcome>> forward) =>
        command.Is(0, "SCAN"u8) ? Task.FromResult(RouteOutcome.Failed("ERR invalid request")) : forward(command);
}
