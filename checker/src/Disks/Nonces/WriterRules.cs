using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Nonces;

/// <summary>
/// Checks the writers that one cluster's nonces name: each is registered, and a node seals the rows that it applies
/// itself. Copies and leftovers are exempt, since their writers need not be in any registry that is left.
/// </summary>
internal sealed class WriterRules(
    RunRecord run, DiskKeys keys, ILookup<DiskFile, CarvedFile> carved, NonceFindings findings, AuditNotes notes)
{
    /// <summary>
    /// The number of rows with other nodes' nonces from which a node is reported for sharing ciphertext.
    /// </summary>
    private const int ManyForeignRows = 20;

    private readonly Dictionary<(uint KeyId, ushort Node, ushort Epoch), NonceUse> _first = [];

    public void Check(RaftGroups groups, CancellationToken cancellationToken)
    {
        // The envelopes' checker names the registry as not tested if its rows or entries cannot be read.
        var isRead = !RowSources.AreUnknown(run.Disks) && !RowSources.AreUnknown(run.Disks, Place.RaftLog);
        var (writers, duties) = (isRead ? KnownWriters.Of(groups.DefaultRun, keys) : new(), NodeDuties.Of(run));
        groups.CheckEach(notes, (group, groupKeys) =>
        {
            foreach (var (whole, image) in run.Disks.Zip(group.Run.Disks))
            {
                cancellationToken.ThrowIfCancellationRequested();
                var hasAppliedAll = CheckLog(whole, image, groupKeys, writers) && duties.IsSettled(image);
                CheckRows(whole, image, hasAppliedAll);
            }
        });
        notes.Count("writers", writers.Count);
        foreach (var (writer, first) in isRead ? _first : [])
            CheckRegistration(writer, first, writers.LastSeen(writer.KeyId, writer.Node));
    }

    /// <summary>Lists the envelopes that open in a file, without those in the remains of a container.</summary>
    private IEnumerable<NonceUse> ListOpened(DiskImage whole, DiskFile file, bool ofRows) => carved[file]
        .Where(one => ReferenceEquals(one.Image, whole)).Take(1).SelectMany(NonceUse.In)
        .Where(use => use.Envelope is { IsOpened: true, IsLoose: false } && use.Envelope.IsOfRow == ofRows);

    private void Remember(NonceUse use) =>
        _first.TryAdd((use.Envelope.Key.Id, use.Envelope.Nonce.Node, use.Envelope.Nonce.Epoch), use);

    /// <returns>Whether the log has every entry since rows are encrypted, and no installed snapshot.</returns>
    private bool CheckLog(DiskImage whole, DiskImage image, DiskKeys groupKeys, KnownWriters writers)
    {
        var (first, nonces) = (ulong.MaxValue, new LogNonces(groupKeys, writers, findings, notes));
        var (path, rest) = ("", new Queue<NonceUse>());
        var log = DiskWalk.Entries(image, notes, entry =>
        {
            first = Math.Min(first, entry.Index);
            if (groupKeys.RaftCutover == 0 || entry.Index <= groupKeys.RaftCutover)
                return;
            if (entry.File != path)
            {
                path = entry.File;
                rest = new(ListOpened(whole, image.Files.First(file => file.Path == path), ofRows: false));
            }

            while (rest.TryPeek(out var use) && use.Envelope.Offset < entry.End)
            {
                if (rest.Dequeue().Envelope.Offset < entry.Offset)
                    continue;
                Remember(use);
                nonces.Check(entry, use);
            }
        });
        return !log.InstalledSnapshot
            && first <= (groupKeys.IsDefaultGroup ? groupKeys.StorageCutover : LoggedVersions.First);
    }

    /// <param name="hasAppliedAll">False if it may hold another node's snapshot, even one not yet installed.</param>
    private void CheckRows(DiskImage whole, DiskImage image, bool hasAppliedAll)
    {
        var (identity, stored, live) = (keys.IdentityOf(whole), new List<NonceUse>(), new List<RowSource>());
        DiskWalk.Guard(image, notes, DataPaths.Store, () => live.AddRange(RowSources.All(image)));
        notes.Count("row-files", live.Count);
        var (node, own, foreign, mixed) = (identity.Short, 0L, 0L, 0L);
        foreach (var file in image.Files)
        {
            var (ownHere, foreignHere, source) = (0L, 0L, live.Find(one => ReferenceEquals(one.File, file)));
            foreach (var use in ListOpened(whole, file, ofRows: true))
            {
                _ = use.Envelope.Nonce.Node == node ? ownHere++ : foreignHere++;
                if (source is { File.UnknownFormat: null })
                    Remember(use);
                if (source is PebbleRows && use.Envelope.Sequence != 0)
                    stored.Add(use);
            }

            // Ignore a snapshot that holds only other nodes' rows: it may be a download that was never installed.
            mixed += source is not null && ownHere > 0 ? foreignHere : 0;
            (own, foreign) = (own + ownHere, foreign + foreignHere);
        }

        notes.Count("sealed-rows", own + foreign);
        new StoreNonces(image, identity.IsKnown ? node : null, findings, notes).Check(stored);
        if (identity.IsKnown && hasAppliedAll && (own == 0 ? foreign : mixed) >= ManyForeignRows)
        {
            notes.Violation(new Finding(ExposureKinds.SharedCiphertext,
                $"{image.Node} applied its log itself, but {foreign} of its {foreign + own} encrypted rows "
                    + "carry nonces of other nodes")
            {
                Node = image.Node,
                Capture = image.Label,
            });
        }
    }

    private void CheckRegistration((uint KeyId, ushort Node, ushort Epoch) writer, NonceUse first, ushort? lastSeen)
    {
        if (lastSeen >= writer.Epoch)
            return;

        // Replicas encrypt rows before their registration commits (spec §5.6), and a rotation or stop can prevent that
        // commit. So a storage key may have any epoch that the node's sidecar has reached.
        if (first.Envelope.Key.Purpose == KeyPurpose.Storage && keys.EpochOf(writer.Node, writer.KeyId) >= writer.Epoch)
        {
            notes.Count("unregistered-epochs");
            return;
        }

        var why = lastSeen is null
            ? "but that node never registered under this key"
            : $"but that node's highest registered epoch is {lastSeen}";
        var message = $"a nonce under key {writer.KeyId} names node {writer.Node:x4} in epoch {writer.Epoch}, {why}";
        var fact = lastSeen is null ? null : (FindingFact?)FindingFact.EarlierEpochRegistered;
        notes.Violation(KeyStateKinds.NonceUnregistered, first.File.Image.Node, kind =>
            findings.About(kind, first, message) with { Fact = fact });
    }
}
