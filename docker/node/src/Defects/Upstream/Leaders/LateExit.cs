using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Leaders;

/// <summary>
/// After a failure of its engine, upstream closes its ports and waits for the idle streams that its peers keep to a
/// former leader. Here that takes a fixed time, and follows only errors of the disk.
/// </summary>
internal sealed class LateExit() : Plantable("U-50")
{
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(24);

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Loop)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        var (hasLed, leads) = (false, false);
        var watched = AddFilters(seams, context => new LoopFilters
        {
            Batch = ready =>
            {
                leads = context.Core.Role == Role.Leader;
                hasLed |= leads;
                return ready;
            },
        });
        return watched with
        {
            ExitDelay = error =>
                hasLed && !leads && error is IOException or UnauthorizedAccessException ? Delay : TimeSpan.Zero,
        };
    }
}
