using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Consensus;

internal sealed class LostLogForgiven() : Defect("lost-log-forgiven", "D-122")
{
    public override string Summary =>
        "A node whose disk was rolled back is caught up as usual and reuses its earlier nonce epochs.";

    public override Detector FoundBy => new("disk-restored", "nonces");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Core = (config, initial, random) => new Forgiving(config, initial, random) };

    private sealed class Forgiving(RaftConfig config, InitialState initial, Random random) : RaftCore(config, initial, random)
    {
        /// <summary>
        /// Clamps a heartbeat's commit index to the local log, hiding the evidence that entries were lost.
        /// </summary>
        private protected override void HandleHeartbeat(Message message) => base.HandleHeartbeat(message with { Commit = Math.Min(message.Commit, LastIndex) });

        private protected override void HandleAppendResponse(Progress member, Message message)
        {
            if (message.Reject && message.RejectHint < member.Match)
                member.Reset(message.RejectHint + 1);
            base.HandleAppendResponse(member, message);
        }
    }
}
