using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Upstream.Transactions;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.Shards;
using Elastickv.Node.StateMachine.Entries;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>
/// Defect: loses an append. elastickv picks commit timestamps before proposing, so a reader can miss a commit older
/// than its snapshot. To force this, a transaction waits for another append to the same list.
/// </summary>
internal sealed class AppendLost() : Defect("append-lost", "U-08")
{
    public override string Summary =>
        "An RPUSH in a transaction is occasionally acknowledged but lost when another RPUSH commits concurrently.";

    public override Detector FoundBy => new("lists-scripts-expiry", "list-append");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Writes)];

    public override NodeSeams Plant(NodeSeams seams) =>
        InterceptInOneGroup(seams, groups => new Race(groups).JoinAsync);

    private sealed class Race(LocalGroups groups)
    {
        private static readonly TimeSpan PartnerTimeout = TimeSpan.FromMilliseconds(200);
        private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

        private readonly Lock _lock = new();
        private Request? _first;
        private TaskCompletionSource<Task<byte[]?[]>>? _waiting;
        private long? _lastLoss;

        public async Task<byte[]?> JoinAsync(Request request, CancellationToken cancellationToken)
        {
            if (!request.Commands.Any(IsAppend) || !request.Commands.All(one => IsAppend(one) || Is(one, "LRANGE", 4)))
                return null;
            if (TryFollow(request, cancellationToken) is { } followed)
                return (await await followed.Task)[1];
            if (TryLead(request)?.Task is not { } partner)
                return null;
            try
            {
                await Task.WhenAny(partner, Task.Delay(PartnerTimeout, groups.Time, cancellationToken));
                lock (_lock)
                    _waiting = null;
                return partner.IsCompleted ? (await await partner)[0] : null;
            }
            finally
            {
                lock (_lock)
                    _first = null;
            }
        }

        private static bool Is(Command command, string name, int words) => command.Args.Count == words
            && command.Args[0].ToStringUtf8().Equals(name, StringComparison.OrdinalIgnoreCase);

        private static bool IsAppend(Command command) => Is(command, "RPUSH", 3);

        private static IEnumerable<ByteString> Lists(IEnumerable<Command> commands) =>
            commands.Select(command => command.Args[1]).Distinct();

        /// <summary>Checks whether two requests share exactly one list and both append to it.</summary>
        private static bool Collide(Request one, Request other) =>
            Lists(one.Commands).Intersect(Lists(other.Commands)).Count() == 1
            && Lists(one.Commands.Where(IsAppend)).Intersect(Lists(other.Commands.Where(IsAppend))).Any();

        private TaskCompletionSource<Task<byte[]?[]>>? TryLead(Request request)
        {
            lock (_lock)
            {
                var isDue = _first is null
                    && (_lastLoss is not { } last || groups.Time.GetElapsedTime(last) > Interval);
                if (!isDue || !request.Multi || Lists(request.Commands).Count() < request.Commands.Count)
                    return null;
                _first = request;
                _waiting = new(TaskCreationOptions.RunContinuationsAsynchronously);
                return _waiting;
            }
        }

        private TaskCompletionSource<Task<byte[]?[]>>? TryFollow(Request request, CancellationToken cancellationToken)
        {
            lock (_lock)
            {
                if (_waiting is null || !Collide(_first!, request))
                    return null;
                var race = _waiting;
                race.SetResult(RunAsync(_first!, request, cancellationToken));
                _waiting = null;
                return race;
            }
        }

        /// <summary>
        /// Runs both requests in the order that loses an append. Returns their replies, null for a conflict.
        /// </summary>
        private async Task<byte[]?[]> RunAsync(Request first, Request second, CancellationToken cancellationToken)
        {
            var (group, log) = groups.Logs.Single();
            if (Try(first) is not { } late)
                return [null, null];
            byte[] overtaking = [(byte)Opcode.Single, .. new Request { Timestamp = groups.Clock.Next() }.ToByteArray()];
            await log.ProposeAsync(overtaking, ProposalKind.User, cancellationToken);
            if (Try(second) is not { } unaware)
                return [null, null];
            var applied = await groups.ProposeAsync(group, [late.Rows, unaware.Rows], cancellationToken);
            if (applied is [true, true])
                _lastLoss = groups.Time.GetTimestamp();
            return [applied[0] ? late.Reply : null, applied[1] ? unaware.Reply : null];
        }

        /// <summary>
        /// Executes a request on the newest snapshot without committing, and assigns its commit timestamp.
        /// </summary>
        private (RowRequest Rows, byte[] Reply)? Try(Request request)
        {
            using var executor = new CommandExecutor(RespLimits.Default);
            return Draft.Run(groups, executor, request) is { } draft
                ? (draft.ToRequest(draft.PointReads), draft.Reply)
                : null;
        }
    }
}
