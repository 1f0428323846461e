using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Harness.Clusters;
using Google.Protobuf;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Builds a test step's outcome from the tested node's replies and disk.</summary>
internal sealed class LifeObserver(LifeContext step, DecodedDisk disk)
{
    private readonly LifeOutcome _outcome = step.Outcome;
    private readonly LifeAudit _audit = step.State.Audit;

    public async Task<LifeOutcome> ObserveAsync()
    {
        var subject = step.Subject;
        if (subject.IsRunning)
        {
            await QueryAsync();
            DescribeSidecar();
            DescribeData();
            if (!step.CanServe)
                await new LifeClient(step).ReadWithoutQuorumAsync();
            else if (step.Leader == subject && _audit.Written is not [])
                await new LifeClient(step).ReadAsync();
            else if (_outcome[LifeOutcome.Stuck].Count == 0 && disk.Rows is not [])
            {
                // A follower would forward reads to its leader, so its store is searched instead.
                var lost = _audit.Written.Where(written => !disk.HasRow(written));
                _outcome.Add(LifeOutcome.Violations, lost.Select(LifeClient.NameLoss));
            }
        }

        foreach (var node in step.Nodes.Where(node => node.IsRunning || node.HasFailed))
            _outcome.Add(node == subject ? LifeOutcome.Status : LifeOutcome.Peer, DescribeStatus(node));
        _outcome.HasCrashed = _outcome.Exit is not null && subject.Exit is { } exit && ReadError(exit).IsCrash;
        _outcome.Add(LifeOutcome.Violations, _audit.Check(disk, string.Join('\n', subject.Exit?.Output ?? [])));
        if (_outcome.Complete(step.Life)[LifeOutcome.Violations].Count > 0)
            await AddLogsAsync();
        return _outcome;
    }

    private async Task AddLogsAsync()
    {
        foreach (var node in step.Nodes.Where(node => node.IsInUse))
        {
            // The log of a node that has exited ends with a stack trace.
            _outcome.Evidence.AddLog(node.Id, node.Exit is { } exit
                ? [ReadError(exit).Text]
                : await node.Node.ReadLogTailAsync(LifeEvidence.LogLines, step.Stop));
        }
    }

    private static string DescribeStatus(LifeNode node) => node switch
    {
        { Exit: { } exit } => LifeOutcome.Exits + ReadError(exit).Signature,
        { IsHalted: true } => $"{LifeOutcome.Exits}its Raft engine stopped, but the process had to be killed",
        _ => LifeOutcome.Runs,
    };

    private static NodeError ReadError(NodeExit exit) =>
        NodeStops.ReadError(exit.ExitCode, exit.Output, exit.LastLine ?? "");

    private static string? NameKeyChange(byte[] payload) =>
        EncryptionEntry.Parse(payload) is { Kind: not EncryptionEntryKind.Registration } entry
            ? $"{entry.Kind} of key {entry.KeyId}"
            : null;

    /// <summary>
    /// Describes a log index by the key operation logged there, since timer-driven entries make raw indexes vary.
    /// </summary>
    private string NamePosition(ulong index) => index == 0 ? "none"
        : (disk.Entries.TryGetValue(index, out var entry) ? NameKeyChange(entry.Plain) : null) ?? "another entry";

    private Canary? FindValue(byte[] plain) => _audit.Written.FirstOrDefault(one => plain.IndexOf(one.Value.Span) >= 0);

    /// <summary>
    /// Checks whether a data key's writer registrations are stable enough to compare. Steps wait only for keys in use;
    /// other keys' registrations may race with a fault, a restart or a lagging follower.
    /// </summary>
    private bool IsSettled(uint key) =>
        (step.Life is { Fault: null, LastStart.Stage: "" } && !step.Life.Has("stop-follower"))
        || (disk.Sidecar is { } own && ((key == own.ActiveStorage && own.StorageEnvelopeActive)
            || (key == own.ActiveRaft && own.RaftCutover != 0)));

    private async Task QueryAsync()
    {
        var (admin, timeout, stop) = (step.Subject.Encryption, step.Timeout, step.Stop);
        await AddAsync("GetCapability", admin.GetCapabilityAsync(timeout, stop), reply =>
        [
            $"capable: {reply.EncryptionCapable}", $"has a sidecar: {reply.SidecarPresent}", $"epoch {reply.LocalEpoch}",
        ]);
        await AddAsync("GetSidecarState", admin.GetSidecarStateAsync(timeout, stop), reply =>
        [
            .. DescribeKeys(reply.WrappedDeksById, reply.ActiveStorageId, reply.ActiveRaftId),
            $"storage envelope: {reply.StorageEnvelopeActive}",
            $"raft cutover: {NamePosition(reply.RaftEnvelopeCutoverIndex)}",
        ]);
        await AddAsync("ResyncSidecar", admin.ResyncSidecarAsync(step.Subject.FullId, timeout, stop), reply =>
        [
            .. DescribeKeys(reply.WrappedDeksById, reply.ActiveStorageId, reply.ActiveRaftId),
            .. reply.WriterRegistryForCaller.Where(row => IsSettled(row.Key))
                .Select(row => $"key {row.Key} at epoch {row.Value}"),
        ]);
    }

    private async Task AddAsync<T>(string name, Task<T> call, Func<T, string[]> describe)
    {
        var answer = await LifeContext.AnswerAsync(call);
        if (answer == LifeOutcome.Accepted)
            _outcome.Add(LifeOutcome.Report, describe(await call).Select(fact => $"{name}: {fact}"));
        else
            _outcome.Add(LifeOutcome.Queries, $"{name}: {answer}");
    }

    private IEnumerable<string> DescribeKeys(IDictionary<uint, ByteString> keys, uint storage, uint raft) => keys
        .Select(key => disk.Sidecar?.Keys.GetValueOrDefault(key.Key)?.Wrapped.Span.SequenceEqual(key.Value.Span) == true
            ? $"key {key.Key}"
            : $"key {key.Key}, unlike the sidecar's")
        .Append($"active: key {storage} and key {raft}");

    private void DescribeSidecar()
    {
        if (disk.Sidecar is not { } own)
            return;
        var changed = disk.Entries.Where(one => NameKeyChange(one.Value.Plain) is not null).Select(one => one.Key);
        _outcome.Add(
            LifeOutcome.Keys,
            $"version {own.Version}",
            $"mode {Convert.ToString((int)(SidecarFile.Of(disk.Image)!.Mode ?? UnixFileMode.None), 8)}",
            $"active: key {own.ActiveStorage} and key {own.ActiveRaft}",
            $"storage envelope: {own.StorageEnvelopeActive}",
            $"storage cutover: {NamePosition(own.StorageCutover)}",
            $"raft cutover: {NamePosition(own.RaftCutover)}",
            $"index covers the last key change: {changed.All(index => index <= own.RaftAppliedIndex)}");
        foreach (var (id, key) in own.Keys)
        {
            var kek = _audit.FindKek(key.Wrapped) switch { 0 => "", 1 => ", next KEK", _ => ", does not unwrap" };
            _outcome.Add(LifeOutcome.Keys, $"key {id}: {key.Purpose}, epoch {key.LocalEpoch}{kek}");
        }
    }

    private void DescribeData()
    {
        _outcome.Add(LifeOutcome.Registry, disk.Registry.Where(row => IsSettled(row.KeyId)).Select(row =>
            $"key {row.KeyId}, {DecodedDisk.NameNode(row.Node)}: epoch {row.FirstSeen} to epoch {row.LastSeen}"));
        foreach (var (_, seal, plain) in disk.Rows)
        {
            var written = FindValue(plain);
            _outcome.Add(LifeOutcome.Rows, $"{written?.Key ?? "another row"}: {seal}");
            _outcome.HasDecryptedValue |= written is not null && seal != DecodedDisk.Clear;
        }

        foreach (var (seal, plain) in disk.Entries.Values)
        {
            if ((NameKeyChange(plain) ?? FindValue(plain)?.Key) is { } name)
                _outcome.Add(LifeOutcome.Entries, $"{name}: {seal}");
        }

        if (disk.Snapshot is { } header)
        {
            var cutover = NamePosition(header.RaftCutover);
            _outcome.Add(LifeOutcome.Header, $"version {header.Version}", $"raft cutover: {cutover}");
        }
    }
}
