using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>
/// Defect: SCAN and XREAD fail on followers, because upstream requests more rows from the leader than one call allows.
/// XREAD fails only on existing streams, with a large or no COUNT.
/// </summary>
internal sealed class FollowerScanRefused() : Defect("follower-scan-refused", "U-14")
{
    private const int MostRows = 1025;

    private static readonly RouteOutcome Refusal = RouteOutcome.Failed(
        "rpc error: code = Unknown desc = invalid request");

    public override string Summary =>
        "On a follower, SCAN fails, and so does XREAD without COUNT on an existing stream.";

    public override Detector FoundBy => new("redis-structures", "persistent-errors");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Protocols = seams.Protocols with { FollowerRead = ReadAsync } };

    private static async Task<RouteOutcome> ReadAsync(Arguments command, Func<Arguments, Task<RouteOutcome>> forward)
    {
        RouteOutcome outcome = await forward(command);
        if (outcome.IsError)
            return outcome;

        bool isRefused = command.Is(0, "SCAN"u8)
            || (command.Is(0, "XREAD"u8) && await ScansTooMuchAsync(command, forward));
        return isRefused ? Refusal : outcome;
    }

    private static async Task<bool> ScansTooMuchAsync(Arguments command, Func<Arguments, Task<RouteOutcome>> forward)
    {
        StreamRead read = StreamRead.Parse(command);
        if (read.Count <= MostRows)
            return false;

        ReadOnlyMemory<byte>[] words =
            ["EXISTS"u8.ToArray(), .. Enumerable.Range(read.FirstKey, read.Keys).Select(command.Memory)];
        RouteOutcome found = await forward(new Arguments(words, words.Length));
        return !found.IsError && !found.Reply.Span.SequenceEqual(":0\r\n"u8);
    }
}
