using System.Collections.Immutable;
using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Logging;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// A follower commits up to the leader's commit index on a heartbeat, without knowing that their logs match. A deposed
/// leader then applies entries that were never committed.
/// Modelled on https://github.com/atomix/copycat/issues/265.
/// </summary>
internal sealed class HeartbeatCommitsOldTail(NodeLog log) : UnscriptedDefect("heartbeat-commits-old-tail", log)
{
    /// <summary>The highest index committed on a heartbeat without log matching.</summary>
    private ulong _unverified;

    public override NodeSeams Plant(NodeSeams seams) => AddFilters(seams, context => new LoopFilters
    {
        Input = input => input is LoopInput.PeerMessage peer
            ? new LoopInput.PeerMessage(Receive(context.Core, peer.Message))
            : input,
        Batch = ready => ready with
        {
            MessagesBeforeStore = Announce(context.Core, ready.MessagesBeforeStore),
            MessagesAfterStore = Announce(context.Core, ready.MessagesAfterStore),
        },
    });

    /// <summary>
    /// Puts the leader's commit index in the unused <c>Index</c> field of heartbeats. <c>Commit</c> is unchanged, so
    /// followers still detect lost entries.
    /// </summary>
    private static ImmutableArray<Message> Announce(RaftCore core, ImmutableArray<Message> messages) =>
    [
        .. messages.Select(sent => sent.Type == MessageType.Heartbeat ? sent with { Index = core.Commit } : sent),
    ];

    private Message Receive(RaftCore core, Message message)
    {
        if (message.Term < core.Term)
            return message;
        if (message.Entries.Any(entry => ContradictsCommitted(core, entry)))
            ReportTriggered();
        var commit = Math.Min(message.Index, core.LastIndex);
        if (message.Type != MessageType.Heartbeat || commit <= Math.Max(message.Commit, core.Commit))
            return message;
        _unverified = commit;
        return message with { Commit = commit };
    }

    private bool ContradictsCommitted(RaftCore core, Entry entry) =>
        entry.Index <= _unverified && core.TermAt(entry.Index) is { } term && term != entry.Term;
}
