namespace Elastickv.Jepsen.Checker.Promises;

/// <summary>Calls of EncryptionAdmin in which one field is invalid. The refusal must be about that field.</summary>
internal static class FieldProbes
{
    private const string Promise = "malformed-calls-refused", NodeId = "node_id (is 0|must be non-zero)";
    private const string Epoch = "local_epoch.*16-bit";

    public static readonly Probe ZeroStorageId = new(Promise, "a bootstrap with storage key id 0", "storage_dek_id");
    public static readonly Probe NoStorageKey = new(Promise, "a bootstrap without a storage key", "wrapped_storage");
    public static readonly Probe LongRaftKey = new(Promise, "a bootstrap with an oversized raft key", "raft_dek.*4096");
    public static readonly Probe NoWriters = new(Promise, "a bootstrap without writers", "is empty|at least one");
    public static readonly Probe WriterTwice = new(Promise, "a bootstrap that repeats a writer", "twice|duplicate");
    public static readonly Probe ZeroFounder = new(Promise, "a bootstrap for node id 0", NodeId);
    public static readonly Probe WideFounder = new(Promise, "a bootstrap with epoch 65536", Epoch);

    public static readonly Probe NoPurpose = new(Promise, "a rotation without a purpose", "purpose");
    public static readonly Probe ZeroNewId = new(Promise, "a rotation to key id 0", "new_dek_id");
    public static readonly Probe NoNewKey = new(Promise, "a rotation without a key", "wrapped_new");
    public static readonly Probe ZeroRotator = new(Promise, "a rotation by node id 0", NodeId);
    public static readonly Probe WideRotator = new(Promise, "a rotation with epoch 65536", Epoch);

    public static readonly Probe ZeroWriterKey = new(Promise, "a registration under key id 0", "dek_id");
    public static readonly Probe ZeroWriter = new(Promise, "a registration of node id 0", NodeId);

    public static readonly Probe ZeroStorageProposer = new(Promise, "a storage cutover by node id 0", NodeId);
    public static readonly Probe WideStorageProposer = new(Promise, "a storage cutover with epoch 65536", Epoch);
    public static readonly Probe ZeroRaftProposer = new(Promise, "a raft cutover by node id 0", NodeId);
    public static readonly Probe WideRaftProposer = new(Promise, "a raft cutover with epoch 65536", Epoch);
}
