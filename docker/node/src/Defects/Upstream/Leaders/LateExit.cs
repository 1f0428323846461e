using System.Collections.Immutable;
using Elastickv.Node.Consensus;
using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Leaders;

/// <summary>
/// Defect: the process exits late after an engine failure. Upstream drops unsent messages, closes its ports and waits
/// for peer streams to end; a former leader's idle streams take longest.
/// </summary>
internal sealed class LateExit() : Plantable("U-50")
{
    private static readonly TimeSpan UsualLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan IdleStreams = TimeSpan.FromSeconds(24);

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Loop)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        var (hasLed, leads) = (false, false);
        var failure = new TaskCompletionSource<Exception>(TaskCreationOptions.RunContinuationsAsynchronously);
        var watched = AddFilters(seams, context => new LoopFilters
        {
            Batch = ready =>
            {
                leads = context.Core.Role == Role.Leader;
                hasLed |= leads;
                return ready;
            },
        });
        return AddFilters(watched, _ => DelayCommits()) with
        {
            Group = group => new ReportingHalts(group, failure.Task),
            ExitDelay = error =>
            {
                failure.TrySetResult(error);
                var isOfDisk = error is IOException or UnauthorizedAccessException;

                // Other errors, such as a row that does not decrypt, would not stop upstream's engine.
                if (!isOfDisk && !(error is EncryptionException halt && UpstreamErrorText.IsHalt(halt)))
                    return TimeSpan.Zero;
                return isOfDisk && hasLed && !leads ? IdleStreams : UsualLimit * Random.Shared.NextDouble();
            },
        };
    }

    /// <summary>
    /// Sometimes delays one follower's append messages by one Ready batch while an admin call commits. If the leader
    /// halts, they are lost.
    /// </summary>
    private static LoopFilters DelayCommits()
    {
        const int OneIn = 3;
        var call = Task.CompletedTask;
        ImmutableArray<Message> held = [];
        return new LoopFilters
        {
            Input = input =>
            {
                if (input is LoopInput.Propose { Proposal: { Kind: ProposalKind.Admin } proposal })
                    call = proposal.Completion;
                return input;
            },
            Batch = ready =>
            {
                var (released, next) = (held, ready.MessagesBeforeStore);
                var holds = !call.IsCompleted && !ready.CommittedEntries.IsEmpty && Random.Shared.Next(OneIn) == 0;
                held = holds ? next.RemoveAll(one => one.To != next[^1].To || one.Type != MessageType.Append) : [];
                return ready with { MessagesBeforeStore = released.AddRange(next.RemoveRange(held)) };
            },
        };
    }

    /// <summary>Fails an admin call with the text of the halt that it caused, before the process exits.</summary>
    private sealed class ReportingHalts(IConsensus group, Task<Exception> failure) : ConsensusDecorator(group)
    {
        private static readonly TimeSpan ReportTimeout = TimeSpan.FromMilliseconds(200);

        public override Task<Applied> ProposeAsync(
            ReadOnlyMemory<byte> payload, ProposalKind kind, CancellationToken cancellationToken,
            ulong? leadTerm = null)
        {
            var proposal = base.ProposeAsync(payload, kind, cancellationToken, leadTerm);
            return kind == ProposalKind.Admin ? ReportAsync(proposal) : proposal;
        }

        private async Task<Applied> ReportAsync(Task<Applied> proposal)
        {
            try
            {
                return await proposal;
            }
            catch (NotLeaderException error) when (error.MayHaveHappened)
            {
                await ((Task)failure).WaitAsync(ReportTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (failure.IsCompleted && await failure is EncryptionException halt)
                    throw new InvalidOperationException(UpstreamErrorText.Halt(halt, sidecar: ""), error);
                throw;
            }
        }
    }
}
