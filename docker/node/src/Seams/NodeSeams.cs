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
using Elastickv.Node.Raft;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Shards;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Storage.Rewrite;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Seams;

/// <summary>
/// The factories, decorators and switches through which defects replace a node's components. The defaults build a
/// correct node, and other code never checks for defects.
/// </summary>
internal sealed record NodeSeams
{
    /// <summary>The default components, which make a correct node.</summary>
    public static NodeSeams Correct { get; } = new();

    /// <summary>Wraps the Raft group for all callers outside its loop.</summary>
    public Func<IConsensus, IConsensus> Group { get; init; } = group => group;

    /// <summary>Wraps the function that applies entry payloads.</summary>
    public Func<PayloadApplier, NodeCipher?, PayloadApplier> Payloads { get; init; } = (apply, _) => apply;

    /// <summary>Creates an observer that runs after the core steps each peer message.</summary>
    public Func<RaftCore, LeaderLease, TimeProvider, Action<Message>> Messages { get; init; } = (_, _, _) => _ => { };

    /// <summary>Creates the filters for the Raft loop's inputs and batches.</summary>
    public Func<LoopContext, LoopFilters> Loop { get; init; } = _ => new LoopFilters();

    /// <summary>
    /// Whether a node registers as a writer of a new data key immediately, instead of at its next poll.
    /// </summary>
    public bool RegistersAtOnce { get; init; } = true;

    /// <summary>Selects the writer registrations that the node attempts; by default, all missing ones.</summary>
    public RegistrationChoice Registrations { get; init; } = (cipher, _, _) => cipher.MissingRegistrations();

    /// <summary>Whether the rewrite, which bypasses Raft, waits until the node has registered its epoch.</summary>
    public bool RewriteAwaitsRegistration { get; init; } = true;

    /// <summary>Whether one lock orders the key changes that arrive through the ports of all groups.</summary>
    public bool PortsShareAdminLock { get; init; } = true;

    /// <summary>The hooks of the Redis front end.</summary>
    public ClientSeams Protocols { get; init; } = new();

    /// <summary>The replaceable startup guards and recovery steps.</summary>
    public StartSteps Start { get; init; } = new();

    /// <summary>Wraps the Raft group used for client requests.</summary>
    public Func<IConsensus, IConsensus> Clients { get; init; } = group => group;

    /// <summary>Wraps the DynamoDB and SQS request handlers.</summary>
    internal Func<IJsonService, IJsonService> JsonServices { get; init; } = service => service;

    public Func<ICommandExecutor, ICommandExecutor> Commands { get; init; } = executor => executor;

    /// <summary>Wraps the sealer that encrypts stored values.</summary>
    public Func<IValueSealer, IValueSealer> Values { get; init; } = sealer => sealer;

    /// <summary>Creates the cipher that owns the keys, nonces and raft envelope.</summary>
    public Func<CipherParts, NodeCipher> Cipher { get; init; } = parts => new NodeCipher(parts);

    /// <summary>Wraps the function that appends framed, sealed data to the leader's log.</summary>
    public Func<Func<ReadOnlyMemory<byte>, ProposalResult>, NodeCipher?, Func<ReadOnlyMemory<byte>, ProposalResult>> Append { get; init; } = (append, _) => append;

    /// <summary>Creates the proposer, which decides when proposals are appended.</summary>
    public Func<Func<ReadOnlyMemory<byte>, ProposalResult>, IProposalSealer, ulong, QuiescenceBarrier, Proposer> Proposer { get; init; } =
        (append, sealer, firstId, barrier) => new Proposer(append, sealer, firstId, barrier);

    /// <summary>Creates the barrier that keeps cleartext proposals from following the raft cutover.</summary>
    public Func<QuiescenceBarrier> Barrier { get; init; } = () => new QuiescenceBarrier();

    public WalOptions Log { get; init; } = new();

    public Func<string, SidecarFile> Sidecar { get; init; } = path => new SidecarFile(path);

    /// <summary>The startup check that rejects a sidecar that lags behind the applied log entries.</summary>
    public Action<Sidecar?, Keystore, IRowReader, IEnumerable<Entry>> RequireNoLag { get; init; } = SidecarLag.Require;

    /// <summary>Refuses to start on an encrypted data directory with encryption disabled.</summary>
    public Action<string> RequireClearDirectory { get; init; } = EncryptedDirectory.RequireNone;

    /// <summary>The steps that write, validate and restore snapshots.</summary>
    public SnapshotSteps Snapshots { get; init; } = new();

    /// <summary>Adjusts <c>Snapshots</c> on a node started with <c>--raftJoinMembers</c>.</summary>
    public Func<SnapshotSteps, SnapshotSteps> JoinerSnapshots { get; init; } = steps => steps;

    public Func<RaftConfig, InitialState, Random, RaftCore> Core { get; init; } = (config, initial, random) => new RaftCore(config, initial, random);

    /// <summary>Creates the leader lease from its duration in timestamp units.</summary>
    public Func<long, LeaderLease> Lease { get; init; } = length => new LeaderLease(length);

    /// <summary>Reads the cursor from which re-encryption under a key resumes.</summary>
    public Func<IRowReader, uint, RewriteCursor> RewriteFrom { get; init; } = RewriteCursor.Read;

    public bool RewritesOldVersions { get; init; } = true;

    /// <summary>Chooses the value that a rewrite seals, given a row's key and value. Null leaves the row.</summary>
    public Func<byte[], byte[], byte[]?> RewriteValue { get; init; } = (_, value) => value;

    /// <summary>Wraps the rows whose values are counted before a retirement.</summary>
    public Func<IRowReader, IRowReader> CountedRows { get; init; } = rows => rows;

    /// <summary>Whether a raw scan returns a key.</summary>
    public Func<ReadOnlyMemory<byte>, bool> RawScanShows { get; init; } = _ => true;

    public Func<string, RowStore> OpenRows { get; init; } = RowStore.Open;

    /// <summary>Wraps the Raft group used for writes forwarded by other nodes.</summary>
    public Func<IConsensus, IConsensus> Forwarded { get; init; } = group => group;

    /// <summary>Opens the sidecar file that <c>resync-sidecar</c> rebuilds.</summary>
    public Func<string, SidecarFile> RebuiltSidecar { get; init; } = path => new SidecarFile(path);

    /// <summary>Wraps the Raft group used to confirm leadership for reads.</summary>
    public Func<IConsensus, IConsensus> Readers { get; init; } = group => group;

    /// <summary>Wraps the store that serves client reads.</summary>
    public Func<ISnapshotStore, ISnapshotStore> Reads { get; init; } = store => store;

    /// <summary>Decides the outcome of a forwarded request whose reply was lost, given the error text.</summary>
    public Func<string, RouteOutcome> AfterLostForward { get; init; } = RouteOutcome.Failed;

    /// <summary>The replaceable validation steps of the admin services.</summary>
    public AdminSteps Admin { get; init; } = new();

    /// <summary>Loads the KEK, given <c>--kekFile</c>, <c>--kekUri</c> and <c>--kekNextFile</c>.</summary>
    public Func<string, string, string, KekWrapper?> LoadKek { get; init; } = KekSource.Load;

    /// <summary>Runs the startup guards that need only the flags, KEK and sidecar.</summary>
    public Action<bool, KekWrapper?, SidecarFile?> CheckStart { get; init; } = (isEnabled, kek, file) => StartupGuards.Check(isEnabled, kek, file);

    /// <summary>Obtains a node's KEK, by default by calling <c>LoadKek</c> with its options.</summary>
    public Func<Func<string, string, string, KekWrapper?>, NodeOptions, KekWrapper?> Kek { get; init; } =
        (load, options) => load(options.KekFile, options.KekUri, options.KekNextFile);

    /// <summary>Wraps the function that writes or verifies a data directory's <c>raft-engine</c> marker file.</summary>
    public Action<string, Action<string>> MarkEngine { get; init; } = (directory, ensure) => ensure(directory);

    /// <summary>Selects a group's value sealer. All groups share the node's keys and nonces.</summary>
    public Func<NodeOptions, NodeCipher, IValueSealer> GroupValues { get; init; } = (_, cipher) => cipher.Values;

    /// <summary>Wraps the receiver of peer messages for a non-default Raft group.</summary>
    public Func<KeyGate, IPeerReceiver, IPeerReceiver> GroupMessages { get; init; } =
        (keys, group) => keys.Guard(group);

    /// <summary>Decides from its sender's address whether a non-default group may install a snapshot now.</summary>
    public Func<KeyGate, string, CancellationToken, Task<bool>> AdmitsGroupSnapshot { get; init; } =
        (keys, leader, cancellationToken) => keys.AdmitsSnapshotAsync(leader, cancellationToken);

    /// <summary>A hook with which a defect can halt a non-default group before it installs a snapshot.</summary>
    public Action<FsmSnapshot, NodeCipher?> CheckGroupSnapshot { get; init; } = (_, _) => { };

    /// <summary>Runs the handover of leadership with which upstream's graceful stop begins.</summary>
    public Func<NodeOptions, NodeCipher?, Func<Task>, Task> HandOver { get; init; } = (_, _, handOver) => handOver();

    /// <summary>Wraps each shard that the transaction coordinator uses.</summary>
    public Func<IShard, IShard> Shard { get; init; } = shard => shard;

    /// <summary>Wraps the result of a RawKV write that a follower forwarded to the leader.</summary>
    public Func<Task<bool>, Task<bool>> RawForward { get; init; } = forward => forward;
}
