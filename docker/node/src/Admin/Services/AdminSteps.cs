using Elastickv.Node.Admin.Client;
using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Proto;

namespace Elastickv.Node.Admin.Services;

/// <summary>What the admin services look at before they answer or propose anything.</summary>
internal sealed record AdminSteps
{
    /// <summary>What a node tells others of its encryption.</summary>
    public Func<IEncryptionState, IEncryptionState> Telling { get; init; } = state => state;

    /// <summary>The applied index in a report of the sidecar, given the one from before that was read.</summary>
    public Func<Consensus.IConsensus, ulong, CancellationToken, Task<ulong>> IndexOfState { get; init; } =
        (_, earlier, _) => Task.FromResult(earlier);

    /// <summary>What a bootstrap is judged by.</summary>
    public Func<IEncryptionState, IEncryptionState> Founding { get; init; } = state => state;

    /// <summary>The key that has the id already which a rotation asks for; null if it is free.</summary>
    public Func<Sidecar, uint, SidecarKey?> KeyInUse { get; init; } = (sidecar, id) => sidecar.Keys.GetValueOrDefault(id);

    /// <summary>What a newcomer to the group is judged by.</summary>
    public Func<IEncryptionState, IEncryptionState> Admitting { get; init; } = state => state;

    /// <summary>Asks a newcomer what it is capable of.</summary>
    public Func<ICapabilityProbe, GroupMember, CancellationToken, Task<CapabilityReport>> AskNewcomer { get; init; } =
        (probe, newcomer, cancellationToken) => probe.ProbeAsync(newcomer.Address, cancellationToken);

    /// <summary>Makes sure before a bootstrap that every member can apply it.</summary>
    public Func<CapabilityCheck, CancellationToken, Task> CheckFounders { get; init; } =
        (check, cancellationToken) => check.RequireAllAsync(cancellationToken);

    /// <summary>What a node says that it keeps, when a key is to be ended.</summary>
    public Func<IEncryptionState, IEncryptionState> Keeping { get; init; } = state => state;

    /// <summary>Asks another member what it keeps, before a key is retired.</summary>
    public Func<ICapabilityProbe, GroupMember, CancellationToken, Task<StoreReport>> AskMember { get; init; } =
        (probe, member, cancellationToken) => probe.VerifyAsync(member.Address, cancellationToken);

    /// <summary>What ends the wait for the marker of a cutover, from what its caller ends the call by: nothing does, since the turn lasts until the marker is decided.</summary>
    public Func<CancellationToken, CancellationToken> Patience { get; init; } = _ => CancellationToken.None;

    /// <summary>
    /// Whether a writer without a row gets one in epoch 0, even if it is no member or the key is unknown.
    /// </summary>
    public bool RegistersStrangers { get; init; }

    /// <summary>Judges registrations.</summary>
    public Func<Consensus.IConsensus, IEncryptionState, WriterChecks> Writers { get; init; } = (group, state) => new WriterChecks(group, state);

    /// <summary>What decides whether the node may change keys at all.</summary>
    public Func<IEncryptionState, IEncryptionState> Mutating { get; init; } = state => state;

    /// <summary>What the metrics show.</summary>
    public Func<IEncryptionState, IEncryptionState> Measuring { get; init; } = state => state;

    /// <summary>Asks the members for their capabilities.</summary>
    public Func<ICapabilityProbe, ICapabilityProbe> Polling { get; init; } = probe => probe;

    /// <summary>Whether a member is asked before a cutover.</summary>
    public Func<GroupMember, bool> PollsForCutover { get; init; } = _ => true;

    /// <summary>Reads the epoch of a registration.</summary>
    public Func<uint, uint> ReadEpoch { get; init; } = epoch => epoch;

    /// <summary>Whether a bootstrap requires distinct 16-bit node ids of all members.</summary>
    public bool ChecksMemberIds { get; init; } = true;

    /// <summary>Whether any registration in epoch 0, and any key of a rotation, is proposed.</summary>
    public bool ProposesUnchecked { get; init; }
}
