using Elastickv.Node.Admin.Services;
using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Guards;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Hosting.Startup;

/// <summary>The encryption part of a start, in the order of spec §10.1. Every refusal is an <see cref="EncryptionException"/>, and comes before anything of the sidecar is changed.</summary>
internal sealed class EncryptionStart
{
    private readonly NodeOptions _options;
    private readonly NodeSeams _seams;
    private readonly NodeIdentity _identity;
    private readonly SidecarFile? _file;
    private readonly KekWrapper? _kek;
    private readonly Sidecar? _sidecar;

    private EncryptionStart(NodeOptions options, SidecarFile? file, KekWrapper? kek, NodeSeams seams)
    {
        (_options, _file, _kek, _seams) = (options, file, kek, seams);
        _identity = NodeIdentity.Of(options.RaftId);
        _sidecar = IsCapable ? file!.Read() : null;
    }

    /// <summary>Whether the node has all it needs to apply encryption entries.</summary>
    public bool IsCapable => _options.EncryptionEnabled && _kek is not null && _file is not null;

    /// <summary>The refusals that need only flags, KEK, sidecar and snapshot headers (steps 2 to 4).</summary>
    public static EncryptionStart Check(NodeOptions options, NodeSeams seams)
    {
        var file = options.SidecarPath.Length > 0 ? seams.Sidecar(options.SidecarPath) : null;
        if (options.EncryptionEnabled)
            RequireMatchingCutover(options, file?.Read(), seams.Start);
        var kek = seams.Kek(seams.LoadKek, options);
        seams.CheckStart(options.EncryptionEnabled, kek, file);
        var start = new EncryptionStart(options, file, kek, seams);
        if (options.Groups.Length > 1 && start._sidecar is { RaftEnvelopeCutoverIndex: not 0 })
            throw new RefusalException(
                $"encryption: active raft envelope sidecar {CutoverMethods.NeedsOneGroup(options.Groups.Length)}");
        if (!start.IsCapable)
            seams.RequireClearDirectory(options.DataDirectory);
        return start;
    }

    /// <summary>The first refusal of step 5, which needs no file of the engine: once keys are active, no two members may share the 16 bits of their nonces.</summary>
    public void RequireDistinctMembers(IEnumerable<string> memberIds)
    {
        if (_sidecar is { ActiveStorage: not 0 } && _seams.Start.ChecksMemberIds)
            StartupGuards.RequireDistinctNodes(memberIds);
    }

    /// <summary>
    /// The refusals that need rows and log, and then the epochs of this process life, durable before anything is sealed (the rest of steps 5 to 7, and 10,
    /// which is asked before the epochs are raised because a refusal must change nothing).
    /// </summary>
    /// <returns>The keys, or null on a node that takes no part.</returns>
    public NodeCipher? Open(RowStore rows, WalReplay log, TimeProvider time)
    {
        if (!IsCapable)
            return null;
        var sidecar = _sidecar ?? Sidecar.Empty;
        var steps = _seams.Start;
        var state = new StartState(_identity, _options.SidecarPath, sidecar, Hydrate(sidecar), rows, log);
        steps.CheckRegistry(state);
        LocalEpochs.RequireNoRollbackBeforeRaise(sidecar, _identity, Find, isStoreBehind: rows.AppliedIndex < sidecar.RaftAppliedIndex);
        StartupGuards.RequireRaftKey(sidecar);
        var raised = steps.RaisesEpochsEarly ? Raise(sidecar) : null;
        steps.CheckReplay(state);
        steps.CheckGap(state);
        if (_sidecar is null ? steps.ChecksMissingSidecar : _sidecar.RaftAppliedIndex != 0 || steps.ChecksIndexZero)
            _seams.RequireNoLag(_sidecar, state.Keys, rows, log.Entries);
        if (steps.ChecksLoggedCutovers && LoggedCutovers.FindContradiction(sidecar, rows.AppliedIndex, log.Entries) is { } at)
            throw new RefusalException($"encryption: sidecar contradicts the cutover at log entry {at}; run resync-sidecar");
        raised ??= Raise(sidecar);
        steps.BeforeReplay(state);
        return _seams.Cipher(new CipherParts
        {
            Identity = _identity,
            Kek = _kek!,
            File = _file!,
            Sidecar = raised,
            FindWriter = Find,
            Time = time,
            Compresses = _options.Compresses,
            WriteCeiling = (ulong?)_options.WriteBudget ?? NonceFactory.DefaultCeiling,
            IgnoresEarlyRaftEpoch = _options.Profile == NodeProfile.Upstream,
        });

        WriterRow? Find(uint dekId, ushort nodeId16) => WriterRegistry.Find(rows, dekId, nodeId16);
    }

    /// <summary>The refusal that needs the replayed registry (step 9).</summary>
    public static void CheckReplayed(NodeCipher cipher, RowStore rows) => LocalEpochs.RequireNoRollbackAfterReplay(
        cipher.Sidecar, cipher.AtStart, cipher.Identity, (dekId, nodeId16) => WriterRegistry.Find(rows, dekId, nodeId16));

    private static void RequireMatchingCutover(NodeOptions options, Sidecar? sidecar, StartSteps steps)
    {
        var directory = Path.Combine(options.DataDirectory, "fsm-snap");
        var newest = Directory.Exists(directory) ? Directory.EnumerateFiles(directory, "*.fsm").Max(StringComparer.Ordinal) : null;
        if (newest is not null && steps.ReadSnapshotHeader(newest) is var header && steps.ChecksSnapshotCutover)
            StartupGuards.RequireMatchingCutover(header.RaftEnvelopeCutover, sidecar);
    }

    private Sidecar Raise(Sidecar sidecar)
    {
        var raised = LocalEpochs.Raise(sidecar);
        if (raised != sidecar)
            _file!.Write(raised);
        return raised;
    }

    private Keystore Hydrate(Sidecar sidecar)
    {
        var keys = new Keystore();
        foreach (var (id, key) in StartupGuards.Unwrap(sidecar, _kek!))
            keys.Set(id, key);
        return keys;
    }
}
