using Elastickv.Node.Encryption;

namespace Elastickv.Node.Hosting.Startup;

/// <summary>The group's loop ended on an error: the process must end with exit code 1 (spec §3.3).</summary>
public sealed class EngineStoppedException(Exception cause, ulong group = 1)
    : Exception($"failed to serve: raft group {group} engine stopped: {cause.Message}", cause)
{
    /// <summary>The log line that explains the halt to operators (spec §3.3).</summary>
    internal string Diagnosis => InnerException switch
    {
        EncryptionException e when e.Is(EncryptionError.RaftUnwrapFailed) =>
            $"raft envelope unwrap failed; halting apply: {e.Message}",
        EncryptionException e when e.Is(EncryptionError.EncryptionApply) =>
            "encryption FSM apply requested halt; not advancing setApplied: raftengine/etcd: FSM-requested "
            + $"apply halt: {e.Message}",
        var error => $"raft engine halts: {error!.GetType().Name}: {error.Message}",
    };
}
