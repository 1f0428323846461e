using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Leaders;

/// <summary>
/// Defect: the leader lease is timed from when acknowledgements arrive, not from when the requests were sent.
/// Acknowledgements delayed by a pause or partition therefore renew the lease.
/// </summary>
internal sealed class LeaseFromReceipt() : Defect("lease-from-receipt", "U-07")
{
    public override string Summary =>
        "A deposed leader that resumes from a pause renews its lease from old acknowledgements and serves stale reads "
        + "for up to 1.7 s.";

    public override Detector FoundBy => new("stale-leader", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Messages = (core, lease, time) => new Acknowledgements(core, lease, time).Record };

    private sealed class Acknowledgements(RaftCore core, LeaderLease lease, TimeProvider time)
    {
        private readonly Dictionary<ulong, long> _receivedAt = [];

        public void Record(Message message)
        {
            if (core.Role != Role.Leader || core.TermAt(core.Applied) != core.Term)
            {
                _receivedAt.Clear();
                return;
            }

            if (message.Type is not (MessageType.AppendResponse or MessageType.HeartbeatResponse))
                return;
            _receivedAt[message.From] = time.GetTimestamp();
            var voters = core.ConfState.Voters;
            var needed = voters.Length / 2;
            var times =
                voters.Where(_receivedAt.ContainsKey).Select(voter => _receivedAt[voter]).OrderDescending().ToList();
            if (needed > 0 && times.Count >= needed)
                lease.Confirm(core.Term, times[needed - 1]);
        }
    }
}
