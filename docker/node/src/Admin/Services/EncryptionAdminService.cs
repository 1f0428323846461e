using Elastickv.Node.Admin.Client;
using Elastickv.Node.Consensus;
using Elastickv.Proto;

namespace Elastickv.Node.Admin.Services;

/// <summary>
/// The EncryptionAdmin service of a node (spec §7). No call that any client can make may stop the cluster: everything that would make applying
/// its entry fail is refused before it is proposed (H-04, H-05, H-06). Safe to call from any thread.
/// </summary>
public sealed class EncryptionAdminService : IDisposable
{
    private readonly IEncryptionState _state;
    private readonly MutationGate _gate;
    private readonly SidecarQueries _queries;
    private readonly BootstrapMethod _bootstrap;
    private readonly RotateMethod _rotate;
    private readonly RegisterMethod _register;
    private readonly CutoverMethods _cutovers;
    private readonly RewrapMethod _rewrap;
    private readonly RetireMethod _retire;
    private readonly StoreMethods _store;

    public EncryptionAdminService(IConsensus consensus, IEncryptionState state, ICapabilityProbe probe, TimeProvider time)
        : this(consensus, state, probe, time, new AdminSteps())
    {
    }

    internal EncryptionAdminService(IConsensus consensus, IEncryptionState state, ICapabilityProbe probe, TimeProvider time, AdminSteps steps)
    {
        (Steps, _state) = (steps, state);
        var proposer = new EntryProposer(consensus);
        WriterChecks writers = steps.Writers(consensus, state);
        _gate = new MutationGate(steps.Confirming(consensus), steps.Mutating(state));
        _queries = new SidecarQueries(consensus, steps.Telling(state), state);
        var polling = steps.Polling(probe);
        var capability = new CapabilityCheck(consensus, polling, _queries.Capability, time);
        var cutover = new CapabilityCheck(consensus, polling, _queries.Capability, time) { ShouldPoll = steps.PollsForCutover };
        _bootstrap = new BootstrapMethod(
            steps.Founding(state), _gate, proposer, token => steps.CheckFounders(capability, token), writers)
        {
            ChecksMemberIds = steps.ChecksMemberIds,
        };
        _rotate = new RotateMethod(state, _gate, proposer, writers, steps);
        _register = new RegisterMethod(state, _gate, proposer, writers, probe, steps);
        _cutovers = new CutoverMethods(state, _gate, proposer, cutover, writers, steps.Patience);
        _rewrap = new RewrapMethod(state, _gate, proposer, capability) { Polls = steps.PollsForRewrap };
        IEncryptionState kept = steps.Keeping(state);
        _retire = new RetireMethod(
            consensus, kept, _gate, proposer, (member, token) => steps.AskMember(probe, member, token));
        _store = new StoreMethods(kept);
        Membership = new MembershipGate(consensus, steps.Admitting(state), _gate, proposer, probe);
    }

    internal AdminSteps Steps { get; }

    /// <summary>The rotation handler, exposed for rotations that the node starts itself.</summary>
    internal RotateMethod Rotation => _rotate;

    /// <summary>A predicate that blocks admin mutations while a startup rotation is pending.</summary>
    internal Func<bool> IsStartupRotationPending
    {
        set => _gate.IsStartupRotationPending = value;
    }

    internal MembershipGate Membership { get; }

    public Task<CapabilityReport> GetCapabilityAsync(Empty request, CancellationToken cancellationToken) => Task.FromResult(_queries.Capability());

    public Task<SidecarStateReport> GetSidecarStateAsync(Empty request, CancellationToken cancellationToken) =>
        Steps.Report(_state, () => _queries.StateAsync(cancellationToken));

    public Task<ResyncSidecarResponse> ResyncSidecarAsync(ResyncSidecarRequest request, CancellationToken cancellationToken) =>
        _queries.ResyncAsync(request, cancellationToken);

    public Task<BootstrapEncryptionResponse> BootstrapEncryptionAsync(BootstrapEncryptionRequest request, CancellationToken cancellationToken) =>
        _bootstrap.InvokeAsync(request, cancellationToken);

    public Task<RotateDEKResponse> RotateDekAsync(RotateDEKRequest request, CancellationToken cancellationToken) => _rotate.InvokeAsync(request, cancellationToken);

    public Task<RegisterEncryptionWriterResponse> RegisterEncryptionWriterAsync(RegisterEncryptionWriterRequest request, CancellationToken cancellationToken) =>
        _register.InvokeAsync(request, cancellationToken);

    public Task<EnableStorageEnvelopeResponse> EnableStorageEnvelopeAsync(EnableStorageEnvelopeRequest request, CancellationToken cancellationToken) =>
        _cutovers.EnableStorageAsync(request, cancellationToken);

    public Task<EnableRaftEnvelopeResponse> EnableRaftEnvelopeAsync(EnableRaftEnvelopeRequest request, CancellationToken cancellationToken) =>
        _cutovers.EnableRaftAsync(request, cancellationToken);

    public Task<RewrapDEKsResponse> RewrapDeksAsync(Empty request, CancellationToken cancellationToken) => _rewrap.InvokeAsync(request, cancellationToken);

    public Task<RetireDEKResponse> RetireDekAsync(RetireDEKRequest request, CancellationToken cancellationToken) => _retire.InvokeAsync(request, cancellationToken);

    public Task<RewriteValuesResponse> RewriteValuesAsync(RewriteValuesRequest request, CancellationToken cancellationToken) => _store.RewriteAsync(request);

    public Task<StoreReport> VerifyStoreAsync(Empty request, CancellationToken cancellationToken) => _store.VerifyAsync();

    public void Dispose() => _gate.Dispose();
}
