namespace Elastickv.Jepsen.Checker.Promises;

/// <summary>Trial starts in which one field of the sidecar is invalid (spec §4.2).</summary>
internal static class SidecarProbes
{
    private const string Promise = "invalid-sidecar-refused";

    public static readonly Probe NoVersion = new(Promise, "a start without a sidecar version", "sidecar version");
    public static readonly Probe ZeroId = new(Promise, "a start with key id 0", "key_id 0 is reserved");
    public static readonly Probe TextId = new(Promise, "a start with a key id that is no number", "not a decimal");
    public static readonly Probe WideEpoch = new(Promise, "a start with epoch 65536", Probes.Unreadable);
    public static readonly Probe FormerKey = new(Promise, "a start with a damaged inactive key", Probes.WrongKey);

    public static readonly Probe WrongPurpose =
        new(Promise, "a start with the raft key as the active storage key", "mismatched purpose");

    public static readonly Probe NoRaftKey =
        new(Promise, "a start with a raft cutover and no active raft key", "active raft DEK") { MayBePreempted = true };

    /// <summary>
    /// A start with a sidecar older than a cutover that was compacted out of the log. The node must refuse, as it
    /// cannot verify the gap (spec §4.6).
    /// </summary>
    public static readonly Probe CompactedGap =
        new("older-sidecar-refused", "a start with an index before a compacted cutover", $"{Probes.Behind}|compaction")
        {
            MayBePreempted = true,
        };

    public static readonly Probe Unchanged = new("refusal-changes-nothing", "the sidecar after a refused trial start");
}
