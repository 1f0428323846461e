using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Defect: after SIGTERM a node goes on applying entries, but no longer registers. If its successor rotates at once,
/// because of <c>--encryption-rotate-on-startup</c>, the node never starts again.
/// </summary>
internal sealed class SignalEndsRegistration() : Plantable("U-146")
{
    /// <summary>
    /// Upstream's successor rotates within milliseconds. A former leader that has the flag too waits this many polls
    /// for it, so that the bug also shows on a busy machine.
    /// </summary>
    private const int Polls = 100;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(15);

    public override IEnumerable<string> Wraps => UnregisteredStop.Wraps;

    public override NodeSeams Plant(NodeSeams seams)
    {
        var stop = new UnregisteredStop();
        return stop.Plant(seams) with
        {
            HandOver = async (options, cipher, handOver) =>
            {
                stop.Begin(cipher);
                var (key, handing) = (cipher?.Sidecar.ActiveStorage, handOver());
                var waits = options.RotatesOnStartup && !handing.IsCompleted ? Polls : 0;
                await handing;
                for (; waits > 0 && key != 0 && cipher?.Sidecar.ActiveStorage == key; waits--)
                    await Task.Delay(Poll);
            },
        };
    }
}
