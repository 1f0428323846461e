namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Findings that evidence is missing, unreadable or too large to check. Worst first.</summary>
internal static class EvidenceKinds
{
    public static readonly FindingKind KeyNotKnown = new("key-not-known")
    {
        Meaning = "Data is encrypted with keys that the given sidecars and KEK do not provide, so it was not checked.",
        Lack = Lack.NotOnDisk,
    };

    public static readonly FindingKind RegistryLate = new("registry-late")
    {
        Meaning = "A node did not register as a writer in time, or was captured too soon to tell.",
        Lack = Lack.DidNotHappen,
    };

    public static readonly FindingKind Damaged = new("damaged")
    {
        Meaning = "Files with a wrong checksum are damaged, so their contents were not trusted.",
    };

    public static readonly FindingKind SidecarVersion = new(
        "sidecar-version",
        Harm.StopsNodes,
        "a sidecar has an unknown format version",
        "a sidecar has a version that the suite can read")
    {
        Meaning = "Sidecars have a newer version than this suite can read, so nothing could be decrypted.",
        Advice = Remedies.CheckFormat,
    };

    public static readonly FindingKind EnvelopeVersion = new(
        "envelope-version",
        Harm.LosesData,
        "an envelope has the wrong version byte",
        "an envelope carries the version of the format that it uses")
    {
        Meaning = "Rows use an envelope version that this suite does not support.",
        Advice = Remedies.CheckFormat,
    };

    public static readonly FindingKind FormatVersion = new("format-version")
    {
        Meaning = "A log, snapshot or store has a format version that this suite does not support.",
        Advice = Remedies.CheckFormat,
    };

    public static readonly FindingKind TooManyRows = new("too-many-rows")
    {
        Meaning = "A store is too large to be checked as a whole.",
        Advice = Remedies.RunSmaller,
    };

    public static readonly FindingKind SeveralGroups = new("several-groups")
    {
        Meaning = "The raft envelope is enabled with several Raft groups, so only the default group was checked in "
            + "full.",
    };

    public static readonly FindingKind GaveUp = new("gave-up")
    {
        Meaning = "The audit reached its time or memory limit.",
        Advice = Remedies.RunSmaller,
    };

    public static readonly FindingKind SidecarAmbiguous = new("sidecar-ambiguous")
    {
        Meaning = "A disk has several files that could be the node's sidecar: choose one with --sidecar.",
    };

    public static readonly FindingKind Unreadable = new("unreadable")
    {
        Meaning = "Files, or parts of them, could not be read, so their contents are unknown.",
        Advice = Remedies.CheckFormat,
    };

    public static readonly FindingKind UnreadableFile = new("unreadable-file")
    {
        Meaning = "Files, or parts of them, could not be searched, so their contents are unknown.",
    };

    public static readonly FindingKind NothingRead = new("nothing-read")
    {
        Meaning = "A disk contained nothing that could be checked.",
        Lack = Lack.NotOnDisk,
    };

    public static readonly FindingKind ControlDark = new("control-dark")
    {
        Meaning = "Positive control not found: data that must be on the disks is missing, so the check proves nothing.",
        Lack = Lack.NotOnDisk,
        Advice = Remedies.SupplyData,
    };

    public static readonly FindingKind NodeUnknown = new("node-unknown")
    {
        Meaning = "It is unclear which node a disk belongs to, so the checks that depend on that were skipped.",
    };

    public static readonly FindingKind NothingCompared = new("nothing-compared")
    {
        Meaning = "The nodes could not be compared.",
        Lack = Lack.DidNotHappen,
    };

    public static readonly FindingKind RowsOutOfOrder = new("rows-out-of-order")
    {
        Meaning = "Rows could not be compared, because they are not in key order.",
    };

    public static readonly FindingKind NotAtRest = new("not-at-rest", RankedMechanisms.NotServing)
    {
        Meaning = "The cluster had not settled, so its nodes need not agree.",
        Lack = Lack.DidNotHappen,
        Advice = Remedies.ReadNodeLog,
    };

    public static readonly FindingKind TooManyNonces = new("too-many-nonces")
    {
        Meaning = "There are more nonces than could be compared.",
        Advice = Remedies.RunSmaller,
    };

    public static readonly FindingKind NonceSuspect = new("nonce-suspect")
    {
        Meaning = "An envelope that does not decrypt has the nonce of another one, and differs from it more than a "
            + "damaged copy would. It may have been encrypted again with new associated data.",
    };

    public static readonly FindingKind UnknownPhase = new("unknown-phase")
    {
        Meaning = "Values belong to a phase that was never reached.",
    };

    public static readonly FindingKind CleartextDump = new("cleartext-dump")
    {
        Meaning = "A logical dump holds its values in cleartext: anyone with it can read them.",
    };

    public static readonly FindingKind PartMissing = new("part-missing")
    {
        Meaning = "A disk is missing parts that every node has, so they were not checked.",
        Lack = Lack.NotOnDisk,
    };

    public static readonly FindingKind OpaqueExport = new("opaque-export")
    {
        Advice = "If the export is meant to be encrypted, add \"sealed\": true to its step. Otherwise let the program "
            + "convert it to text.",
    };

    public static readonly FindingKind BytesUnexplained = new(
        "bytes-unexplained",
        Harm.ExposesData,
        "a data folder holds bytes that belong to no known format",
        "every byte in a data folder belongs to a known file format")
    {
        Meaning = "A disk contains bytes that no known format explains: they may be a transformed value.",
        Advice = Remedies.CheckFormat,
    };

    public static readonly FindingKind NotLookedAt = new("not-looked-at")
    {
        Meaning = "Parts of a disk were not searched, so they may contain values.",
    };

    public static readonly FindingKind CanaryVisible = new("canary-visible")
    {
        Meaning = "Values have the same bytes as a key or other readable text, so a match need not be a leak.",
    };

    public static readonly FindingKind CanaryTooPlain = new("canary-too-plain")
    {
        Meaning = "Values are so common that they occur on any disk, and were not searched for.",
    };

    public static readonly FindingKind CanaryTooShort = new("canary-too-short")
    {
        Meaning = "Values are too short to search for.",
    };

    public static readonly FindingKind NoSidecar = new("no-sidecar")
    {
        Meaning = "No disk has a sidecar, so nothing can be decrypted.",
        Lack = Lack.NotOnDisk,
    };

    public static readonly FindingKind NoKek = new("no-kek")
    {
        Meaning = "Nothing can be decrypted without the KEK.",
        Advice = Remedies.RestoreFiles,
    };

    public static readonly FindingKind NoDisk = new("no-disk") { Meaning = "No disk was given." };

    public static readonly FindingKind CheckerFailed = new("checker-failed")
    {
        Meaning = "A check failed with an internal error: please report this.",
        Advice = Remedies.ReportBug,
    };

    public static readonly FindingKind CaptureLost = new("capture-lost") { Advice = Remedies.RestoreFiles };
    public static readonly FindingKind MemoryLimit = new("memory-limit") { Advice = Remedies.RunSmaller };
    public static readonly FindingKind NotCaptured = new("not-captured") { Advice = Remedies.ReadNodeLog };
}
