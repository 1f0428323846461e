namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Findings that rows, entries or snapshots are encrypted or framed wrongly. Worst first.</summary>
internal static class EnvelopeKinds
{
    public static readonly FindingKind RebadgedRow = new(
        "rebadged-row",
        Harm.LosesData,
        "a row is marked as cleartext, but holds an envelope",
        "a row's header says whether its value is encrypted")
    {
        Meaning = "Encrypted rows are marked as cleartext: the disk was modified, and their ciphertext would be "
            + "served as values.",
    };

    public static readonly FindingKind EnvelopeBroken = new("envelope-broken", RankedMechanisms.EnvelopeBroken)
    {
        Meaning = "Envelopes fail authentication: they were modified, moved or have the wrong AAD, so their values "
            + "are lost or forged.",
    };

    public static readonly FindingKind EnvelopeShort = new(
        "envelope-short", Harm.LosesData, "an envelope is truncated", "an envelope holds a header, a nonce and a tag")
    {
        Meaning = "Encrypted rows are too short to hold an envelope: their values are lost.",
    };

    public static readonly FindingKind EnvelopeFlag = new(
        "envelope-flag",
        Harm.LosesData,
        "an envelope has an invalid flag byte",
        "an envelope sets only the flags that its version defines")
    {
        Meaning = "Encrypted rows have undefined envelope flags.",
    };

    public static readonly FindingKind EnvelopeCompression = new(
        "envelope-compression",
        Harm.LosesData,
        "an envelope is marked as compressed, but is not",
        "the compression flag describes the plaintext")
    {
        Meaning = "Encrypted rows are marked as compressed, but cannot be decompressed.",
    };

    public static readonly FindingKind RowFlags = new(
        "row-flags",
        Harm.LosesData,
        "a row has wrong header flags",
        "a row's flags are valid and say whether its value is encrypted")
    {
        Meaning = "Rows have invalid state bits: a node must refuse to serve them.",
    };

    public static readonly FindingKind RowIllegal = new(
        "row-illegal",
        Harm.LosesData,
        "a store holds a row with an invalid key",
        "every row is a version of a key, or known metadata")
    {
        Meaning = "The store contains rows of an unknown format.",
    };

    public static readonly FindingKind WrongClaim = new(
        "wrong-claim",
        Harm.LosesData,
        "a disk contradicts a line of your formats file",
        "rows and files are as their lines say")
    {
        Meaning = "Rows or files are not as a line of --formats says: correct the line or the node.",
    };

    public static readonly FindingKind TombstoneBody = new(
        "tombstone-body", Harm.ExposesData, "a tombstone has a body", "a tombstone carries no value")
    {
        Meaning = "Tombstones contain data.",
    };

    public static readonly FindingKind SealedTooEarly = new("sealed-too-early", RankedMechanisms.SealedTooEarly)
    {
        Meaning = "Data was encrypted before the cutover: nodes that are not ready for it would misread it.",
    };

    public static readonly FindingKind EntryCorrupt = new(
        "entry-corrupt",
        Harm.LosesData,
        "the Raft log holds a corrupt entry that no node proposed",
        "a torn or damaged record is discarded or refused, and never replicated as an entry")
    {
        Meaning = "Log entries above the raft cutover are neither envelopes nor commands: nodes halt at them.",
    };

    public static readonly FindingKind FramingIllegal = new(
        "framing-illegal",
        Harm.LosesData,
        "a Raft entry has an invalid framing header",
        "every Raft entry starts with a valid framing header")
    {
        Meaning = "Log entries have invalid framing: nodes cannot apply them.",
    };

    public static readonly FindingKind FramingSealed = new(
        "framing-sealed",
        Harm.LosesData,
        "a Raft entry's framing header is encrypted",
        "only the payload of a Raft entry is encrypted")
    {
        Meaning = "Log entries are encrypted together with their framing: nodes cannot apply them.",
    };

    public static readonly FindingKind OpcodeReserved = new(
        "opcode-reserved",
        Harm.LosesData,
        "a Raft entry has a reserved or invalid opcode",
        "every Raft entry has a defined opcode")
    {
        Meaning = "Log entries have reserved opcodes, on which nodes must halt.",
    };

    public static readonly FindingKind KeyUnknown = new(
        "key-unknown",
        Harm.LosesData,
        "data is encrypted under a key that no sidecar lists",
        "every envelope names a key that the sidecars list")
    {
        Meaning = "Data is encrypted with keys that no sidecar lists: it is lost.",
    };

    public static readonly FindingKind KeyMissing = new("key-missing", RankedMechanisms.KeyMissing)
    {
        Meaning = "A node holds data encrypted with keys that its own sidecar does not list: it cannot read that data.",
        IsSidecarLag = true,
    };

    public static readonly FindingKind KeyUnwrap = new(
        "key-unwrap",
        Harm.LosesData,
        "a DEK in a sidecar does not unwrap under the KEK",
        "the KEK unwraps every DEK in every sidecar")
    {
        Meaning = "Data keys cannot be unwrapped with the KEK: the data that they protect is lost.",
    };

    public static readonly FindingKind KeyPurpose = new("key-purpose", RankedMechanisms.KeyPurpose)
    {
        Meaning = "A storage key was used for the Raft log, or a raft key for rows.",
    };

    public static readonly FindingKind DoubleEnvelope = new("double-envelope", RankedMechanisms.DoubleEnvelope)
    {
        Meaning = "Data is encrypted twice: a client would be served an envelope.",
    };

    public static readonly FindingKind ForeignValue = new(
        "foreign-value",
        Harm.LosesData,
        "a row holds a value that no client wrote to its key",
        "a row holds only values that were written to its key")
    {
        Meaning = "Rows hold values that --canaries does not list for their keys. The list must be complete; for a "
            + "sample, add --partial-canaries.",
    };

    public static readonly FindingKind RotationWithoutEffect = new(
        "rotation-without-effect", RankedMechanisms.RetiredKey)
    {
        Meaning = "Log entries were still encrypted with a key that had been replaced.",
        Lack = Lack.DidNotHappen,
    };

    public static readonly FindingKind KeyTooEarly = new(
        "key-too-early",
        Harm.LosesData,
        "a key was used before its rotation was committed",
        "a key encrypts only what follows its Raft entry")
    {
        Meaning = "A key was used before it had reached all nodes: some could not decrypt that data.",
    };

    public static readonly FindingKind NonceZero = new("nonce-zero", RankedMechanisms.NonceReused)
    {
        Meaning = "A nonce has counter 0, which no writer should use.",
    };

    public static readonly FindingKind SnapshotHeader = new("snapshot-header", RankedMechanisms.SnapshotHeader)
    {
        Meaning = "A snapshot's header, name or checksum is wrong: a node that restores it will misread the log.",
    };
}
