using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Workloads.Redis;

/// <summary>The result of sending Redis commands: answered, not sent, or sent without a reply.</summary>
internal abstract record RespExchange
{
    private RespExchange()
    {
    }

    /// <summary>Every command received a reply, possibly an error.</summary>
    public sealed record Answered(ImmutableArray<RespReply> Replies) : RespExchange
    {
        /// <summary>The reply to the last command: the one of EXEC where a transaction was sent.</summary>
        public RespReply Reply => Replies[^1];
    }

    /// <summary>Nothing was sent, so the commands definitely did not execute.</summary>
    public sealed record NotSent(string Reason) : RespExchange
    {
        internal Failure Failure { get; init; } = Failure.NotSent;

        internal static NotSent Unconnected(string reason, bool isLate) =>
            new(reason) { Failure = isLate ? Failure.NotSentInTime : Failure.NotSent };
    }

    /// <summary>Data was sent but no complete reply arrived, so the outcome is indeterminate.</summary>
    public sealed record NoAnswer(string Reason) : RespExchange
    {
        internal Failure Failure { get; init; } = Failure.Lost;
    }
}
