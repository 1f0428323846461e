namespace Elastickv.Jepsen.Harness.Plans.Faults;

// What follows from a fault's description. No fault can override any of it.
internal abstract partial record Fault
{
    public string Name => Description.Name;

    public string Group => Description.Group;

    public string? After => Description.After;

    public string? OptionalCall => Description.OptionalCall;

    /// <summary>Whether classic (non-swarm) plans include the fault only when the user names it.</summary>
    public bool OnlyByName => Has(FaultTraits.OnlyByName | FaultTraits.SwarmOnly);

    /// <summary>
    /// Whether the targets cannot write to disk until the fault is healed, so that their disks can be captured.
    /// </summary>
    public bool StopsNodes => Has(FaultTraits.Stops | FaultTraits.Pauses);

    /// <summary>Whether the fault ends and restarts a node's process.</summary>
    public bool RestartsNodes => Has(FaultTraits.Stops | FaultTraits.Wipes | FaultTraits.Restarts);

    /// <summary>
    /// Whether the fault stops or restarts its targets, which therefore cannot be shared with another such fault.
    /// </summary>
    public bool ControlsProcess => StopsNodes || RestartsNodes;

    /// <summary>Whether the targets cannot take part in Raft while the fault is active.</summary>
    public bool DisablesNodes => ControlsProcess || Has(FaultTraits.Disables);

    public bool NeedsEncryption => After is not null || Has(FaultTraits.NeedsEncryption);

    /// <summary>Whether the targets need a working cluster to recover.</summary>
    public bool NeedsCluster => WipesNodes || (NeedsEncryption && RestartsNodes);

    /// <summary>Whether requests must still succeed during this fault.</summary>
    public bool ExpectsService => Group == FaultGroup.Clients || Has(FaultTraits.ExpectsService);

    /// <summary>
    /// The name of the fault sequence in which a swarm plan runs this fault. Each fault category has one concurrent
    /// sequence, and partitions have their own.
    /// </summary>
    public string Stream => Group == FaultGroup.Network && DisablesNodes ? "partition" : Group;

    public bool ForgesFiles => Has(FaultTraits.ForgesFiles);

    public bool NeedsVolumes => Has(FaultTraits.NeedsVolumes);

    public bool WipesNodes => Has(FaultTraits.Wipes);

    public bool ForcesSnapshot => Has(FaultTraits.ForcesSnapshot);

    public bool IsSporadic => Has(FaultTraits.Sporadic);

    public bool TransfersLeadership => Has(FaultTraits.TransfersLeadership);

    public bool ScattersLeaders => Has(FaultTraits.ScattersLeaders);

    public bool InterruptsCommits => Has(FaultTraits.InterruptsCommits);

    public bool MayTakeStep => Has(FaultTraits.MayTakeStep);

    public bool IsEssential => Has(FaultTraits.Essential);

    public bool IsDueAfterCutover => Has(FaultTraits.DueAfterCutover);

    public bool IsHarmless => Has(FaultTraits.Harmless);

    public bool UpgradesNode => Has(FaultTraits.UpgradesNode);

    public bool InEveryPlan => Has(FaultTraits.InEveryPlan);

    public bool RunsAlone => Has(FaultTraits.RunsAlone);

    /// <summary>Checks whether the description lists any of the traits.</summary>
    public bool Has(FaultTraits traits) => (Description.Traits & traits) != FaultTraits.None;
}
