namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Findings about sidecars, epochs and the writer registry. Worst first.</summary>
internal static class KeyStateKinds
{
    public static readonly FindingKind EpochFell = new(
        "epoch-fell",
        Harm.ExposesData,
        "a writer's registered epoch decreased",
        "a writer's registered epoch never decreases")
    {
        Meaning = "A writer's epoch went backwards: its nonces will repeat.",
    };

    public static readonly FindingKind EpochBehind = new(
        "epoch-behind",
        Harm.ExposesData,
        "a sidecar's epoch is below the registered one",
        "a node's epoch is never below its registered epoch")
    {
        Meaning = "A sidecar was rolled back: the node will repeat nonces.",
    };

    public static readonly FindingKind CounterFell = new("counter-fell", RankedMechanisms.CounterFell)
    {
        Meaning = "A writer's counter went backwards: its nonces will repeat.",
    };

    public static readonly FindingKind NonceTooEarly = new(
        "nonce-too-early",
        Harm.ExposesData,
        "a node encrypted before it had registered its epoch",
        "a node registers its epoch before it uses it")
    {
        Meaning = "Writers encrypted proposals before they were registered, so their nonces were not protected "
            + "against reuse.",
    };

    public static readonly FindingKind NonceUnregistered = new(
        "nonce-unregistered", RankedMechanisms.NonceUnregistered)
    {
        Meaning = "Data was encrypted by writers that are not registered in that epoch, so their nonces are not "
            + "protected against reuse.",
    };

    public static readonly FindingKind RegistryMissing = new("registry-missing", RankedMechanisms.RegistryMissing)
    {
        Meaning = "A node is missing from the writer registry, so its nonces are not protected against reuse.",
    };

    public static readonly FindingKind RegistryLost = new(
        "registry-lost",
        Harm.StopsNodes,
        "the writer registry lost a row",
        "a registration is kept until its key is retired")
    {
        Meaning = "The writer registry lost rows: a rolled-back epoch would go unnoticed.",
    };

    public static readonly FindingKind RegistryNode = new(
        "registry-node",
        Harm.Minor,
        "a registry row's short and full node ids disagree",
        "a short node id is the low 16 bits of the full id")
    {
        Meaning = "The writer registry lists nodes under the wrong ids.",
    };

    public static readonly FindingKind RegistryEpochs = new(
        "registry-epochs",
        Harm.Minor,
        "a registry row's last epoch is below its first",
        "a writer's last epoch is at least its first")
    {
        Meaning = "The writer registry holds epochs in an impossible order.",
    };

    public static readonly FindingKind RegistryStray = new(
        "registry-stray",
        Harm.Minor,
        "the writer registry names an unknown or retired key",
        "the registry has writers only under keys that exist")
    {
        Meaning = "The writer registry lists keys that no sidecar has.",
    };

    public static readonly FindingKind RegistryMalformed = new(
        "registry-malformed",
        Harm.StopsNodes,
        "a row of the writer registry is malformed",
        "every registry row has the specified format")
    {
        Meaning = "Rows of the writer registry are malformed.",
    };

    public static readonly FindingKind SidecarFell = new(
        "sidecar-fell",
        Harm.LosesData,
        "a sidecar went back to an earlier state",
        "a sidecar's epochs, indexes and cutovers never go back")
    {
        Meaning = "A sidecar went back to an older state.",
    };

    public static readonly FindingKind SidecarIllegal = new(
        "sidecar-illegal",
        Harm.StopsNodes,
        "a sidecar is unreadable or inconsistent",
        "a sidecar is always a complete and consistent file")
    {
        Meaning = "A sidecar is invalid: its node would refuse to start.",
    };

    public static readonly FindingKind SidecarMissing = new(
        "sidecar-missing",
        Harm.ExposesData,
        "a node has no sidecar after the bootstrap",
        "every member has a sidecar once the keys are bootstrapped")
    {
        Meaning = "A node has lost its sidecar: it cannot decrypt its data.",
        IsSidecarLag = true,
    };

    public static readonly FindingKind SidecarDiffers = new("sidecar-differs", RankedMechanisms.SidecarDiffers)
    {
        Meaning = "The sidecars of the nodes disagree.",
        IsSidecarLag = true,
    };

    public static readonly FindingKind SidecarBehind = new(
        "sidecar-behind",
        Harm.LosesData,
        "a sidecar lacks a committed rollout step",
        "every sidecar records each committed rollout step")
    {
        Meaning = "A sidecar does not reflect a phase that was reached.",
        IsSidecarLag = true,
    };

    public static readonly FindingKind SidecarMode = new(
        "sidecar-mode", Harm.ExposesData, "a sidecar has the wrong file mode", "a sidecar has mode 600")
    {
        Meaning = "A sidecar's file mode is not 600: other users may be able to read it.",
    };

    public static readonly FindingKind RebuiltWithoutKey = new(
        "rebuilt-without-key", RankedMechanisms.RebuiltWithoutKey);

    public static readonly FindingKind JoinedWithoutKeys = new("joined-without-keys", RankedMechanisms.KeysMissed);
    public static readonly FindingKind RewrapIncomplete = new("rewrap-incomplete", RankedMechanisms.RewrapIncomplete);

    public static readonly FindingKind RetiredKeyNeeded = new(
        "retired-key-needed",
        Harm.LosesData,
        "a key was retired while a node still needs it",
        "a key is retired only once no store, newest snapshot or later log entry is encrypted under it");

    public static readonly FindingKind RetiredKeyKept = new(
        "retired-key-kept",
        Harm.ExposesData,
        "a node keeps a retired key",
        "a retirement removes the key from every sidecar");

    public static readonly FindingKind RetirementMissed = new(
        "retirement-missed",
        Harm.ExposesData,
        "a node that caught up by snapshot missed a retirement",
        "a retirement removes the key from every sidecar");

    public static readonly FindingKind KeyChanged = new(
        "key-changed", Harm.LosesData, "a rewrap changed a data key", "a rewrap changes only the wrapping of a key");

    public static readonly FindingKind RegistryNotLogged = new(
        "registry-not-logged",
        Harm.Minor,
        "the writer registry has a row that no Raft entry wrote",
        "writers register only through the Raft log");
}
