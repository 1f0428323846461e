using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Nonces;

/// <summary>Checks that the nonces in one Raft log increase, and follow the registration of their writer.</summary>
internal sealed class LogNonces(DiskKeys keys, KnownWriters writers, NonceFindings findings, AuditNotes notes)
{
    private readonly CounterWatch _counters = new();

    /// <summary>Checks the envelope of the log's next entry.</summary>
    public void Check(WalEntry entry, NonceUse use)
    {
        var (keyId, nonce) = (use.Envelope.Key.Id, use.Envelope.Nonce);
        notes.Count("sealed-entries");

        // A node proposes nothing but its own registration before that is committed (spec §3.4).
        if (writers.RegisteredAt(keyId, nonce) is { } registered && entry.Index < registered
            && OpenedEntries.EncryptionOf(entry, keys)?.Registrations
                .Any(writer => FullNodeId.Short(writer.FullNode) == nonce.Node) != true)
        {
            Report(KeyStateKinds.NonceTooEarly, use,
                $"entry {entry.Index} carries nonce {nonce}, although its writer does not register that epoch "
                    + $"until entry {registered}");
        }

        if (_counters.FindEpochRegression(keyId, nonce) is { } epoch)
        {
            Report(KeyStateKinds.EpochFell, use,
                $"a writer's epoch went backwards: entry {entry.Index} carries nonce {nonce}, after a nonce of "
                    + $"epoch {epoch}");
        }

        if (_counters.FindCounterRegression(keyId, nonce) is { } highest)
        {
            Report(KeyStateKinds.CounterFell, use,
                $"a nonce counter went backwards: entry {entry.Index} carries nonce {nonce}, after a nonce with "
                    + $"counter {highest}");
        }
    }

    private void Report(string kind, NonceUse use, string message) =>
        notes.Violation(kind, use.File.Image.Node, _ => findings.About(kind, use, message));
}
