using Elastickv.Node.Admin.Client;
using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Proto;

namespace Elastickv.Node.Admin.Services;

/// <summary>Steps of the admin services that planted defects can replace.</summary>
internal sealed record AdminSteps
{
    /// <summary>Wraps the state that capability and sidecar queries report.</summary>
    public Func<IEncryptionState, IEncryptionState> Telling { get; init; } = state => state;

    /// <summary>
    /// Chooses the applied index reported with the sidecar's state. The default is the index read just before the
    /// sidecar.
    /// </summary>
    public Func<Consensus.IConsensus, ulong, CancellationToken, Task<ulong>> IndexOfState { get; init; } =
        (_, earlier, _) => Task.FromResult(earlier);

    /// <summary>Makes the reply to GetSidecarState, given the function that makes the right one.</summary>
    public Func<IEncryptionState, Func<Task<SidecarStateReport>>, Task<SidecarStateReport>> Report { get; init; } =
        (_, ask) => ask();

    /// <summary>Wraps the Raft group with which a key change confirms that its node leads.</summary>
    public Func<Consensus.IConsensus, Consensus.IConsensus> Confirming { get; init; } = group => group;

    /// <summary>Wraps the state used to validate a bootstrap.</summary>
    public Func<IEncryptionState, IEncryptionState> Founding { get; init; } = state => state;

    /// <summary>Finds the existing key with a rotation's requested id; null if the id is free.</summary>
    public Func<Sidecar, uint, SidecarKey?> KeyInUse { get; init; } = (sidecar, id) => sidecar.Keys.GetValueOrDefault(id);

    /// <summary>Whether a rotation is refused if another id already has its key.</summary>
    public bool RequiresNewKey { get; init; } = true;

    /// <summary>Whether an identical repeat of a rotation is proposed, instead of answered from the sidecar.</summary>
    public bool ProposesRepeats { get; init; }

    /// <summary>Runs the checks of a rotation's key, which call the key service.</summary>
    public Action<Action> CheckRotation { get; init; } = check => check();

    /// <summary>Wraps the state used to validate a joining member.</summary>
    public Func<IEncryptionState, IEncryptionState> Admitting { get; init; } = state => state;

    /// <summary>Checks that every member supports encryption before the first keys are installed.</summary>
    public Func<CapabilityCheck, CancellationToken, Task> CheckFounders { get; init; } =
        (check, cancellationToken) => check.RequireAllAsync(cancellationToken);

    /// <summary>Wraps the state used for key retirement, store verification and rewrites.</summary>
    public Func<IEncryptionState, IEncryptionState> Keeping { get; init; } = state => state;

    /// <summary>Requests another member's store report before a key is retired.</summary>
    public Func<ICapabilityProbe, GroupMember, CancellationToken, Task<StoreReport>> AskMember { get; init; } =
        (probe, member, cancellationToken) => probe.VerifyAsync(member.Address, cancellationToken);

    /// <summary>
    /// Selects the token that cancels the wait for a cutover marker. By default the wait cannot be cancelled, because
    /// the mutation lock must be held until the outcome is known.
    /// </summary>
    public Func<CancellationToken, CancellationToken> Patience { get; init; } = _ => CancellationToken.None;

    /// <summary>
    /// Whether an unregistered writer is accepted at epoch 0 even if it is not a member or its data key is unknown.
    /// </summary>
    public bool RegistersStrangers { get; init; }

    public Func<Consensus.IConsensus, IEncryptionState, WriterChecks> Writers { get; init; } = (group, state) => new WriterChecks(group, state);

    /// <summary>Wraps the state that decides whether the node may change keys.</summary>
    public Func<IEncryptionState, IEncryptionState> Mutating { get; init; } = state => state;

    /// <summary>Wraps the state that metrics report.</summary>
    public Func<IEncryptionState, IEncryptionState> Measuring { get; init; } = state => state;

    /// <summary>Wraps the probe used for capability checks.</summary>
    public Func<ICapabilityProbe, ICapabilityProbe> Polling { get; init; } = probe => probe;

    /// <summary>Selects the members whose capabilities are checked before a cutover.</summary>
    public Func<GroupMember, bool> PollsForCutover { get; init; } = _ => true;

    /// <summary>Whether a rewrap requires every member to report the next KEK.</summary>
    public bool PollsForRewrap { get; init; } = true;

    /// <summary>Maps a registration request's epoch to the one that is used.</summary>
    public Func<uint, uint> ReadEpoch { get; init; } = epoch => epoch;

    /// <summary>Whether a bootstrap requires distinct 16-bit node ids of all members.</summary>
    public bool ChecksMemberIds { get; init; } = true;

    /// <summary>Whether epoch-0 registrations and rotation keys are proposed without validation.</summary>
    public bool ProposesUnchecked { get; init; }
}
