using System.Collections.Concurrent;
using Elastickv.Node.Consensus;
using Elastickv.Node.Logging;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// A follower reuses its connection to the leader after a forwarded read has timed out on it. From then on, each read
/// on that connection gets the reply to the one before.
/// Modelled on https://github.com/RedisLabs/redisraft/issues/26.
/// </summary>
internal sealed class ForwardRepliesCrossed(NodeLog log) : UnscriptedDefect("forward-replies-crossed", log)
{
    /// <summary>For each leader, the commands whose replies are still unread on idle connections.</summary>
    private readonly ConcurrentDictionary<string, ConcurrentQueue<Arguments>> _unread = new(StringComparer.Ordinal);

    private IConsensus? _group;

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Clients = group => _group = seams.Clients(group),
        Protocols = seams.Protocols with
        {
            FollowerRead = (command, forward) => seams.Protocols.FollowerRead(command, read => AskAsync(read, forward)),
        },
    };

    private static bool AreEqual(Arguments left, Arguments right) =>
        left.Count == right.Count && Enumerable.Range(0, left.Count).All(i => left[i].SequenceEqual(right[i]));

    private async Task<RouteOutcome> AskAsync(Arguments command, Func<Arguments, Task<RouteOutcome>> forward)
    {
        if (_group?.Status.LeaderId is not { } leader)
            return await forward(command);
        var unread = _unread.GetOrAdd(leader, _ => new ConcurrentQueue<Arguments>());

        // The seam does not give the late reply itself, so the earlier read is sent again to get one.
        var isBehind = unread.TryDequeue(out var earlier);
        var outcome = await forward(isBehind ? earlier : command);
        var isAnswered = isBehind && outcome.Error is null;
        if (isAnswered || outcome.Error?.StartsWith(ErrorReplies.DeadlineExceeded, StringComparison.Ordinal) == true)
            unread.Enqueue(command.Detach());
        if (isAnswered && !AreEqual(earlier, command))
            ReportTriggered();
        return outcome;
    }
}
