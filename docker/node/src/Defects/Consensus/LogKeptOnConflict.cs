using Elastickv.Node.Raft;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Consensus;

internal sealed class LogKeptOnConflict() : Defect("log-kept-on-conflict", "D-13")
{
    public override string Summary =>
        "A follower keeps the payloads of its own conflicting log entries instead of taking the leader's.";

    public override Detector FoundBy => new("stale-leader", "replicas");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Core = (config, initial, random) => new Stubborn(config, initial, random) };

    private sealed class Stubborn(RaftConfig config, InitialState initial, Random random) : RaftCore(config, initial, random)
    {
        private protected override bool TryAppend(RaftLog log, Message message) =>
            base.TryAppend(log, message with { Entries = [.. message.Entries.Select(entry => entry with { Data = Kept(log, entry) })] });

        private static ReadOnlyMemory<byte> Kept(RaftLog log, Entry entry) =>
            entry.Type == EntryType.Normal && entry.Index >= log.FirstIndex && log.TermAt(entry.Index) is { } term && term != entry.Term
            && log.Slice(entry.Index, entry.Index, long.MaxValue) is [{ Type: EntryType.Normal } own] ? own.Data : entry.Data;
    }
}
