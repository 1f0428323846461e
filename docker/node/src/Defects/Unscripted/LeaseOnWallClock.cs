using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Logging;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// The age of the leader's lease is measured by the wall clock. After the clock is set back, a leader that is cut off
/// or paused serves stale reads.
/// Modelled on https://github.com/deventlab/d-engine/issues/158.
/// </summary>
internal sealed class LeaseOnWallClock(NodeLog log) : UnscriptedDefect("lease-on-wall-clock", log)
{
    private LeaderLease? _lease;
    private TimeProvider _time = TimeProvider.System;
    private long _length;
    private long _lastAcknowledged;

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Lease = length =>
        {
            _length = length;
            return seams.Lease(length);
        },
        Messages = (core, lease, time) =>
        {
            (_lease, _time) = (lease, time);
            return seams.Messages(core, lease, time) + (message => NoteContact(core, message));
        },
        Readers = group => new WallClockReaders(seams.Readers(group), this),
    };

    private void NoteContact(RaftCore core, Message message)
    {
        if (core.Role == Role.Leader && message.Type is MessageType.HeartbeatResponse or MessageType.AppendResponse)
            Volatile.Write(ref _lastAcknowledged, _time.GetTimestamp());
    }

    private bool IsHeld(Renewal renewal)
    {
        var age = _time.GetUtcNow() - renewal.WallTime;
        if (_lease?.IsHeld(renewal.Timestamp + (long)(age.TotalSeconds * _time.TimestampFrequency)) != true)
            return false;

        // While followers answer, no other node leads, and the read is right although the lease is over.
        var now = _time.GetTimestamp();
        if (!_lease.IsHeld(now) && now - Volatile.Read(ref _lastAcknowledged) > _length)
            ReportTriggered();
        return true;
    }

    private sealed record Renewal(DateTimeOffset WallTime, long Timestamp);

    private sealed class WallClockReaders(IConsensus group, LeaseOnWallClock defect) : ConsensusDecorator(group)
    {
        private volatile Renewal? _renewal;

        public override bool HoldsLease => base.HoldsLease || (_renewal is { } renewal && defect.IsHeld(renewal));

        public override async Task<ulong> ReadFenceAsync(CancellationToken cancellationToken)
        {
            // In this order, a pause between the two can only shorten the lease.
            var renewal = new Renewal(defect._time.GetUtcNow(), defect._time.GetTimestamp());
            var index = await base.ReadFenceAsync(cancellationToken);
            _renewal = renewal;
            return index;
        }
    }
}
