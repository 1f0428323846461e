using Elastickv.Node.Admin.Services;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Consensus.Proposals;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Guards;
using Elastickv.Node.Logging;
using Elastickv.Node.Raft;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.S3;
using Elastickv.Node.Shards;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Storage.Rewrite;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Seams;

/// <summary>
/// The places where the parts of a node are put together, so that another part can be put in before it starts. What stands here is what a sound node is made of; nothing else in the
/// node asks whether it is sound.
/// </summary>
internal sealed record NodeSeams
{
    /// <summary>A sound node.</summary>
    public static NodeSeams Sound { get; } = new();

    /// <summary>The group as everything outside its loop meets it.</summary>
    public Func<IConsensus, IConsensus> Group { get; init; } = group => group;

    /// <summary>Applies the payload of each entry.</summary>
    public Func<PayloadApplier, NodeCipher?, PayloadApplier> Payloads { get; init; } = (apply, _) => apply;

    /// <summary>Makes what sees each message of a peer after the core has taken it.</summary>
    public Func<RaftCore, LeaderLease, TimeProvider, Action<Message>> Messages { get; init; } = (_, _, _) => _ => { };

    /// <summary>Makes what the loop's inputs and batches pass through.</summary>
    public Func<LoopContext, LoopFilters> Loop { get; init; } = _ => new LoopFilters();

    /// <summary>Whether a node registers under a new key at once, and not at its next poll.</summary>
    public bool RegistersAtOnce { get; init; } = true;

    /// <summary>The registrations that the node attempts.</summary>
    public RegistrationChoice Registrations { get; init; } = (cipher, _, _) => cipher.MissingRegistrations();

    /// <summary>How long the process lives on with closed ports after its engine has failed with an error.</summary>
    public Func<Exception, TimeSpan> ExitDelay { get; init; } = _ => TimeSpan.Zero;

    /// <summary>The parts of the client protocols.</summary>
    public ClientSeams Protocols { get; init; } = new();

    /// <summary>The guards and steps of a start, once store and log are open.</summary>
    public StartSteps Start { get; init; } = new();

    /// <summary>The group as Redis clients meet it.</summary>
    public Func<IConsensus, IConsensus> Clients { get; init; } = group => group;

    /// <summary>Answers the requests of DynamoDB and of SQS.</summary>
    internal Func<IJsonService, IJsonService> JsonServices { get; init; } = service => service;

    /// <summary>Carries out the operations of S3.</summary>
    public Func<S3Call, NodeLog, S3Call> S3 { get; init; } = (call, _) => call;

    /// <summary>Executes the commands of applied entries.</summary>
    public Func<ICommandExecutor, ICommandExecutor> Commands { get; init; } = executor => executor;

    /// <summary>The storage envelope.</summary>
    public Func<IValueSealer, IValueSealer> Values { get; init; } = sealer => sealer;

    /// <summary>Keys, nonces and the raft envelope.</summary>
    public Func<CipherParts, NodeCipher> Cipher { get; init; } = parts => new NodeCipher(parts);

    /// <summary>Takes framed and sealed data into the leader's log.</summary>
    public Func<Func<ReadOnlyMemory<byte>, ProposalResult>, NodeCipher?, Func<ReadOnlyMemory<byte>, ProposalResult>> Append { get; init; } = (append, _) => append;

    /// <summary>Decides when a proposal goes into the log.</summary>
    public Func<Func<ReadOnlyMemory<byte>, ProposalResult>, IProposalSealer, ulong, QuiescenceBarrier, Proposer> Proposer { get; init; } =
        (append, sealer, firstId, barrier) => new Proposer(append, sealer, firstId, barrier);

    /// <summary>Keeps clear proposals from overtaking the raft cutover.</summary>
    public Func<QuiescenceBarrier> Barrier { get; init; } = () => new QuiescenceBarrier();

    /// <summary>How the log is written.</summary>
    public WalOptions Log { get; init; } = new();

    /// <summary>The sidecar at a path.</summary>
    public Func<string, SidecarFile> Sidecar { get; init; } = path => new SidecarFile(path);

    /// <summary>Refuses a sidecar that lacks an applied entry.</summary>
    public Action<Sidecar?, Keystore, IRowReader, IEnumerable<Entry>> RequireNoLag { get; init; } = SidecarLag.Require;

    /// <summary>Refuses an encrypted directory to a node without encryption.</summary>
    public Action<string> RequireClearDirectory { get; init; } = EncryptedDirectory.RequireNone;

    /// <summary>How snapshots are written, judged and restored.</summary>
    public SnapshotSteps Snapshots { get; init; } = new();

    /// <summary>The same on a node that was started to join a group.</summary>
    public Func<SnapshotSteps, SnapshotSteps> JoinerSnapshots { get; init; } = steps => steps;

    /// <summary>The pure core of Raft.</summary>
    public Func<RaftConfig, InitialState, Random, RaftCore> Core { get; init; } = (config, initial, random) => new RaftCore(config, initial, random);

    /// <summary>A leader's lease of a length.</summary>
    public Func<long, LeaderLease> Lease { get; init; } = length => new LeaderLease(length);

    /// <summary>Where the rewrite under a key goes on.</summary>
    public Func<IRowReader, uint, RewriteCursor> RewriteFrom { get; init; } = RewriteCursor.Read;

    /// <summary>The rows in a directory.</summary>
    public Func<string, RowStore> OpenRows { get; init; } = RowStore.Open;

    /// <summary>The group as the writes meet it that other nodes send on.</summary>
    public Func<IConsensus, IConsensus> Forwarded { get; init; } = group => group;

    /// <summary>The sidecar at a path, as <c>resync-sidecar</c> rebuilds it.</summary>
    public Func<string, SidecarFile> RebuiltSidecar { get; init; } = path => new SidecarFile(path);

    /// <summary>The group as it is asked whether a read may be served here.</summary>
    public Func<IConsensus, IConsensus> Readers { get; init; } = group => group;

    /// <summary>The store as what clients read is taken from it.</summary>
    public Func<ISnapshotStore, ISnapshotStore> Reads { get; init; } = store => store;

    /// <summary>What becomes of a forwarded request whose answer was lost, from the error that says so.</summary>
    public Func<string, RouteOutcome> AfterLostForward { get; init; } = RouteOutcome.Failed;

    /// <summary>What the admin services look at before they answer or propose.</summary>
    public AdminSteps Admin { get; init; } = new();

    /// <summary>Takes the KEK from where the command line says: file, key service, next file.</summary>
    public Func<string, string, string, KekWrapper?> LoadKek { get; init; } = KekSource.Load;

    /// <summary>The refusals that need only flags, KEK and sidecar.</summary>
    public Action<bool, KekWrapper?, SidecarFile?> CheckStart { get; init; } = (isEnabled, kek, file) => StartupGuards.Check(isEnabled, kek, file);

    /// <summary>Loads the KEK of a node, given the function that takes file, key service and next file.</summary>
    public Func<Func<string, string, string, KekWrapper?>, NodeOptions, KekWrapper?> Kek { get; init; } =
        (load, options) => load(options.KekFile, options.KekUri, options.KekNextFile);

    /// <summary>Writes or checks the engine marker in a data directory, given the function that does so.</summary>
    public Action<string, Action<string>> MarkEngine { get; init; } = (directory, ensure) => ensure(directory);

    /// <summary>The storage envelope of one group. All groups share the node's keys and nonces.</summary>
    public Func<NodeOptions, NodeCipher, IValueSealer> GroupValues { get; init; } = (_, cipher) => cipher.Values;

    /// <summary>Passes the peers' messages to a group other than the default one.</summary>
    public Func<KeyGate, IPeerReceiver, IPeerReceiver> GroupMessages { get; init; } =
        (keys, group) => keys.Guard(group);

    /// <summary>A group as the coordinator of transactions uses it.</summary>
    public Func<IShard, IShard> Shard { get; init; } = shard => shard;

    /// <summary>Makes what may carry out a write of the leader's own clients in another way.</summary>
    public Func<LocalGroups, WriteInterceptor?> Writes { get; init; } = _ => null;

    /// <summary>Makes what may commit a transaction over several groups in another way.</summary>
    public Func<LocalGroups, ILockingCommit?> Locks { get; init; } = _ => null;

    /// <summary>Reads the row of a RawKV key, given the function that asks the leader for it.</summary>
    public Func<LocalGroups, byte[], Func<Task<byte[]?>>, Task<byte[]?>> RawRead { get; init; } =
        (_, _, askLeader) => askLeader();

    /// <summary>Turns a RawKV write that a follower has forwarded into the answer for its client.</summary>
    public Func<Task<bool>, Task<bool>> RawForward { get; init; } = forward => forward;
}
