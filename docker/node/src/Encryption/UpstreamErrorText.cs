using static Elastickv.Node.Encryption.EncryptionError;

namespace Elastickv.Node.Encryption;

/// <summary>
/// Encryption errors as the real elastickv prints them. A suite derives its signatures from these texts, so they are
/// equal to the recorded ones. An error that upstream does not have keeps this node's wording.
/// </summary>
internal static class UpstreamErrorText
{
    private const string Guard = "encryption startup guard: ";
    private const string Refused = "encryption startup guards refused process start: ";
    private const string ApplyFailed = "encryption: FSM apply failed; halting apply (see design §6.3)";

    private const string SidecarBehind =
        "encryption: sidecar raft_applied_index is behind the raftengine's persisted applied index and the gap covers "
        + "an encryption-relevant entry; refusing to start (run `encryption resync-sidecar` to advance the sidecar "
        + "past the encryption-relevant entries before retrying — see §9.1 + §5.5)";

    private const string EpochRollback =
        "encryption: sidecar local_epoch for the active storage DEK is at or below the local writer-registry's "
        + "last_seen_local_epoch, which would replay the GCM nonce prefix under the same DEK; refusing to start "
        + "(verify the sidecar was not restored from an old backup; run `encryption resync-sidecar` if appropriate, "
        + "or rotate the affected DEK — see §9.1 + §5.2 of the 6D design doc)";

    /// <summary>Checks whether an error comes from applying a Raft entry, rather than from a startup check.</summary>
    public static bool IsHalt(EncryptionException error) => error.Error is EncryptionApply or RaftUnwrapFailed;

    /// <summary>Formats upstream's log line for a refused start.</summary>
    public static string Refusal(EncryptionException error, string sidecar) => IsHalt(error)
        ? $"failed to start raft group 1: {Halt(error, sidecar)}"
        : BeforeEngine(error, sidecar) ?? UnreadableSidecar(error, sidecar) ?? AgainstLog(error, sidecar)
            ?? Refused + error.Message;

    /// <summary>Formats upstream's Raft engine error for an entry that halted apply.</summary>
    public static string Halt(EncryptionException error, string sidecar) => error.Error == RaftUnwrapFailed
        ? $"raftengine/etcd: raft envelope unwrap: encryption: raft envelope {Unwrap(error.Root)}"
        : $"raftengine/etcd: FSM-requested apply halt: {Apply(error, sidecar)}";

    /// <summary>Formats upstream's state machine error for a failed encryption entry.</summary>
    public static string Apply(EncryptionException error, string sidecar)
    {
        var kind = (error.Facts as ErrorFacts.Entry)?.Kind ?? "registration";
        return $"kv/fsm: apply {kind}: applier: {Applier(error.Root, kind, sidecar)}";
    }

    /// <summary>Formats upstream's error for a row that did not decrypt, given this node's.</summary>
    public static string Decryption(string error) => error.Split(": ") switch
    {
        [_, "unknown key_id", var id] => $"store: decrypt value: key_id={id}: {EncryptionErrorText.Text(UnknownKeyId)}",
        ["store", ..] =>
            $"store: decrypt value: {EncryptionErrorText.Text(EncryptedReadIntegrity)}; refusing to surface plaintext",
        _ => $"store: decode envelope: {error}",
    };

    private static string? BeforeEngine(EncryptionException error, string sidecar) => error switch
    {
        { Error: KekMismatch, Facts: ErrorFacts.Key key } =>
            $"{Refused}sidecar=\"{sidecar}\" key_id={key.Id} purpose=\"{key.Purpose}\": kek: AES-GCM Open: cipher: "
            + $"message authentication failed: {EncryptionErrorText.Text(KekMismatch)} (verify the configured KEK "
            + "source matches the KEK that bootstrapped this data dir)",
        { Error: KekRequiredWithFlag } =>
            $"{Refused}encryption: --encryption-enabled is set but no KEK source was provided; refusing to start (set "
            + "--kekFile, --kekUri, or ELASTICKV_KEK_BASE64, or unset --encryption-enabled)",
        { Error: SidecarPresentWithoutFlag } =>
            $"{Refused}sidecar=\"{sidecar}\": encryption: sidecar present on disk but --encryption-enabled is not "
            + "set; refusing to start to avoid silent downgrade to cleartext (set --encryption-enabled or remove the "
            + "sidecar per the §9.1 runbook)",
        { Error: LocalEpochExhausted, Facts: ErrorFacts.Key key } =>
            $"{Refused}sidecar=\"{sidecar}\" purpose=\"{key.Purpose}\" active_key_id={key.Id} local_epoch=0xFFFF "
            + "(max=0xFFFF): encryption: active DEK has reached local_epoch=0xFFFF saturation; refusing to start "
            + "(rotate the affected DEK via `encryption rotate-dek` before the next startup or risk GCM nonce reuse "
            + "— see §4.1)",
        { Error: UnsupportedFilesystem, InnerException: DirectoryNotFoundException or FileNotFoundException }
            when Path.GetDirectoryName(sidecar) is var folder =>
            $"{Refused}encryption: probe sidecar dir \"{folder}\" for fsync support: open "
            + $"{folder}/.encryption-probe-{Environment.ProcessId}.tmp: no such file or directory",
        _ => null,
    };

    private static string? UnreadableSidecar(EncryptionException error, string sidecar)
    {
        var reason = error switch
        {
            { Error: SidecarMalformed } => $"encryption: parse sidecar \"{sidecar}\": unexpected end of JSON input",
            { Error: SidecarVersion, Facts: ErrorFacts.Version version } =>
                $"got version {version.Number}, want 1..2 (path=\"{sidecar}\"): "
                + $"{EncryptionErrorText.Text(SidecarVersion)}",
            { Error: SidecarActiveKeyMissing, Facts: ErrorFacts.Key key } =>
                $"encryption: validate sidecar \"{sidecar}\": active.{key.Purpose}={key.Id} not present in keys map: "
                + EncryptionErrorText.Text(SidecarActiveKeyMissing),
            { Error: SidecarPurpose or SidecarKeyIdFormat or SidecarReservedKeyId or SidecarActivePurposeMismatch } =>
                $"encryption: validate sidecar \"{sidecar}\": {error.Message}",
            _ => null,
        };
        return reason is null ? null : $"{Guard}read sidecar \"{sidecar}\": {reason}";
    }

    private static string? AgainstLog(EncryptionException error, string sidecar) => error.Facts switch
    {
        ErrorFacts.MissingRow row =>
            $"{Guard}local_epoch rollback: writer-registry has no row for full_node_id=0x{row.Node:x} "
            + $"dek_id={row.KeyId} but storage_envelope_active=true; cannot prove nonce monotonicity for the active "
            + "DEK before startup bump: "
            + EpochRollback,
        ErrorFacts.StaleEpoch { IsRaised: false } stale =>
            $"{Guard}local_epoch rollback: sidecar local_epoch={stale.Epoch} < registry "
            + $"last_seen_local_epoch={stale.Registered} (full_node_id=0x{stale.Node:x} dek_id={stale.KeyId}) before "
            + $"startup bump; sidecar must be at least registry before BumpLocalEpoch advances it: {EpochRollback}",
        ErrorFacts.StaleEpoch stale =>
            $"{Guard}local_epoch rollback after raft replay: sidecar local_epoch={stale.Epoch} <= registry "
            + $"last_seen_local_epoch={stale.Registered} (full_node_id=0x{stale.Node:x} dek_id={stale.KeyId}) after "
            + $"raft replay; startup bump must advance beyond every replayed registration: {EpochRollback}",
        ErrorFacts.Gap gap =>
            $"{Guard}sidecar=\"{sidecar}\" default_group=1: sidecar_applied_index={gap.Sidecar} "
            + $"engine_applied_index={gap.Applied} gap_covers_encryption_relevant_entry: {SidecarBehind}",
        ErrorFacts.Checkpoint { IsInSnapshot: true } =>
            $"{Guard}sidecar=\"{sidecar}\" default_group=1: snapshot checkpoint disagrees with sidecar: "
            + SidecarBehind,
        ErrorFacts.Checkpoint =>
            "failed to start raft group 1: restore verified snapshot header: received snapshot encryption publication "
            + $"is incomplete: {SidecarBehind}",
        ErrorFacts.Cutovers cutovers =>
            $"{Guard}restored_snapshot_cutover={cutovers.Snapshot} sidecar_raft_envelope_cutover={cutovers.Sidecar} "
            + $"default_group=1: {EncryptionErrorText.Text(EnvelopeCutoverDivergence)}; refusing to start (verify "
            + "sidecar and snapshot belong to the same data dir)",
        _ => null,
    };

    private static string Unwrap(EncryptionException root) => root.Facts switch
    {
        ErrorFacts.Length length =>
            $"decode: got {length.Bytes} bytes, want >= 34: {EncryptionErrorText.Text(EnvelopeShort)}",
        ErrorFacts.Key key => $"decrypt: key_id={key.Id}: {EncryptionErrorText.Text(UnknownKeyId)}",
        _ when root.Error == Integrity => $"decrypt: encryption: aead.Open: {EncryptionErrorText.Text(Integrity)}",
        _ => $"{(root.Error == EnvelopeVersion ? "decode" : "decrypt")}: {root.Message}",
    };

    private static string Applier(EncryptionException root, string kind, string sidecar) => root.Facts switch
    {
        ErrorFacts.SecondBootstrap second
            when (second.Storage, second.Raft) == (second.ActiveStorage, second.ActiveRaft) =>
            "cluster already bootstrapped with different wrapped DEK material at the same DEK IDs — use rotate-dek: "
            + ApplyFailed,
        ErrorFacts.SecondBootstrap second =>
            $"cluster already bootstrapped (Active.Storage={second.ActiveStorage}, "
            + $"Active.Raft={second.ActiveRaft}); cannot re-bootstrap to ({second.Storage}, {second.Raft}) — use "
            + $"rotate-dek: {ApplyFailed}",
        ErrorFacts.StaleEpoch stale =>
            $"writer-registry local_epoch rollback at dek_id={stale.KeyId} full_node_id=0x{stale.Node:x} (existing "
            + $"last_seen={stale.Registered}, incoming={stale.Epoch}): {ApplyFailed}",
        _ when root.Error == KeyConflict =>
            $"{kind} DEK material: encryption: DEK material must not be reused across identities or purposes",
        ErrorFacts.MissingSidecar missing =>
            $"read sidecar for {missing.Step}: encryption: read sidecar \"{sidecar}\": open {sidecar}: no such file "
            + "or directory",
        ErrorFacts.Collision row =>
            $"writer-registry uint16 collision at dek_id={row.KeyId} (existing full_node_id=0x{row.Existing:x}, "
            + $"incoming=0x{row.Incoming:x}): {ApplyFailed}",
        _ when root.InnerException is Keys.KeyServiceException error => $"kek-unwrap {kind} DEK: kek: {error.Message}",
        _ when root.Error is KekUnwrapFailed or Integrity =>
            $"kek-unwrap {kind} DEK: kek: AES-GCM Open: cipher: message authentication failed",
        _ when root.Error == KekNotConfigured =>
            $"{kind} requires WithKEK + WithKeystore + WithSidecarPath: {root.Message}",
        _ => $"{root.Message}: {ApplyFailed}",
    };
}
