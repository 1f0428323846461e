using System.Globalization;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Disks.Claims;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Accounts;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Accounts;

/// <summary>
/// Classifies every byte of the data folders as parsed by a known format, a harmless leftover of that format, zero, or
/// unexplained. Unexplained bytes that look random make the result inconclusive, because they could be a value in an
/// encoding that the cleartext search does not know. So does a large file of an unknown kind in which neither an
/// envelope nor a value is found.
/// </summary>
internal sealed class AccountChecker : IConcurrentChecker
{
    /// <summary>
    /// The minimum number of non-zero bytes in a reported range. Fewer cannot be recognized as a value.
    /// </summary>
    private const int ShortestPart = 16;

    public string Name => "bytes";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var notes = new AuditNotes(Name, run.ListsAllFindings);
        var moments = new CaptureMoments(run);
        var claims = new FileClaims(notes);
        var lower = new LowerLayers(run, notes, cancellationToken);
        foreach (var image in run.Disks)
        {
            claims.FindStores(image);
            var dumped = LogicalDump.FindAll(image).SelectMany(dump => dump.Files.Values).ToHashSet();
            foreach (var file in dumped)
                notes.Count("parsed", file.Length);
            foreach (var file in image.Files.Where(file => file.Length > 0 && !dumped.Contains(file)))
            {
                cancellationToken.ThrowIfCancellationRequested();
                DiskWalk.Guard(image, notes, file.Path, () =>
                    Account(image, file, moments.IsLast(image), claims, lower, notes));
            }
        }

        claims.Close();
        return notes.Result();
    }

    /// <summary>
    /// Returns false for process logs and dumps, which have no format to parse and are only searched for values.
    /// </summary>
    private static bool IsOfDataFolder(DiskFile file) => Places.Of(file) is not (Place.NodeLog or Place.Dump);

    private static void Account(
        DiskImage image, DiskFile file, bool isLast, FileClaims claims, LowerLayers lower, AuditNotes notes)
    {
        if (!IsOfDataFolder(file))
        {
            if (Places.Of(file.KnownPath) == Place.NodeLog && !RowSources.IsPebbleLog(file))
                claims.TryCheck(image, file, out _);
            return;
        }

        if (file.UnknownFormat is not null && Places.Of(file.KnownPath) is not (Place.Store or Place.RaftLog))
        {
            lower.RequireOpened(image, file, file.Length > MetadataSize.Harmless);
            return;
        }

        var account = FileAccounts.Of(image, file);
        var known = new ByteRanges();
        known.Add(account.Parsed);
        known.Add(account.Residue);
        var parsed = account.Parsed.LengthIn(file.Length);
        notes.Count("files");
        notes.Count("parsed", parsed);
        notes.Count("left-behind", known.LengthIn(file.Length) - parsed);
        foreach (var (start, end) in known.Gaps(file.Length))
        {
            var part = new UnexplainedBytes();
            part.Add(file, start, end);
            notes.Count("zeros", end - start - part.Length);
            notes.Count("unexplained", part.Length);
            var unlisted = 0L;
            if (end - start == file.Length && part.Length > 0 && claims.TryCheck(image, file, out unlisted))
                return;
            if (unlisted > 0)
            {
                // A digest looks random too. People leave their notes on the disks of an audit.
                lower.RequireOpened(image, file, (part.LooksRandom && unlisted > SHA256.HashSizeInBytes)
                    || (lower.IsRun && unlisted > MetadataSize.Harmless));
                return;
            }
            // A disk that was captured in the midst of a run may show what was just being written.
            if (part.Length >= ShortestPart && part.LooksRandom && isLast)
                notes.Doubt(EvidenceKinds.BytesUnexplained, image.Node, kind => Unexplained(kind, image, file, part));
            else if (part.Length >= ShortestPart && part.LooksRandom)
                notes.NotApplicable(
                    "bytes-in-mid-run",
                    $"{file.Path} of {image.Node} ({image.Label}) was captured during the run and may contain an "
                        + "unfinished write");
        }
    }

    private static Finding Unexplained(string kind, DiskImage image, DiskFile file, UnexplainedBytes part) => new(
        kind, string.Create(CultureInfo.InvariantCulture,
            $"{part.Length} bytes in {file.Path} of {image.Node} belong to no known format and look like values or "
                + $"ciphertext (entropy {part.Entropy:0.0} bits per byte)"))
    {
        Node = image.Node,
        Capture = image.Label,
        File = file.Path,
        Offset = part.First,
    };
}
