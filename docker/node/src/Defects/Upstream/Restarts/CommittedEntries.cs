using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Entries;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>Reads the log that a starting node has not replayed yet.</summary>
internal static class CommittedEntries
{
    /// <summary>The payloads of the committed entries after an index, newest first.</summary>
    public static IEnumerable<(ulong Index, byte[] Payload)> After(StartState start, ulong index) => start.Log.Entries
        .Reverse()
        .Where(entry => entry.Index <= start.CommitIndex && entry.Type == EntryType.Normal && !entry.Data.IsEmpty)
        .TakeWhile(entry => entry.Index > index)
        .Select(entry => (entry.Index, Open(start, entry)));

    /// <returns>The entry's payload; empty if decryption fails, which other guards handle.</returns>
    public static byte[] Open(StartState start, Entry entry)
    {
        var payload = ProposalFraming.Decode(entry.Data).Payload;
        var cutover = start.Sidecar.RaftEnvelopeCutoverIndex;
        try
        {
            var isSealed = cutover != 0 && entry.Index > cutover;
            return DriftedTags.Swap(isSealed ? RaftEnvelope.Open(start.Keys, payload.Span) : payload).ToArray();
        }
        catch (EncryptionException)
        {
            return [];
        }
    }
}
