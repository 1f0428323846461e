namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The fields in the replies of the status calls, as the gRPC contract spells them.</summary>
internal static class StatusFields
{
    public const string Service = "EncryptionAdmin", Resync = "ResyncSidecar";
    public const string Keys = "wrapped_deks_by_id", Registry = "writer_registry_for_caller";
    public const string StorageKey = "active_storage_id", RaftKey = "active_raft_id";
    public const string Capable = "encryption_capable", HasSidecar = "sidecar_present", Epoch = "local_epoch";
    public const string StorageEnvelope = "storage_envelope_active";
}
