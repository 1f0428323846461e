using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Nonces;

/// <summary>Detects reuse of the nonces that wrap data keys under a file KEK, in logs and sidecars.</summary>
internal sealed class WrapNonces(RunRecord run, AuditNotes notes)
{
    private readonly HashSet<UInt128> _seen = [];
    private readonly Dictionary<(int Kek, string Nonce), string> _first = [];
    private readonly ReadOnlyMemory<byte>[] _keks = [run.Kek, run.NextKek];

    public void AddLog(DiskImage image, DiskKeys keys) => KeyEntries.Of(image, keys).All.ForEach(entry =>
    {
        if (!OpenedEntries.TryPlain(entry, keys, out var plain))
            return;
        foreach (var key in EncryptionEntry.KeysOf(plain))
            Add(key.Wrapped, $"a key of entry {entry.Index}", image, entry.File);
    });

    /// <summary>Checks the key-wrapping nonces in a node's sidecar and in its temporary files and copies.</summary>
    public void AddSidecars(DiskImage image)
    {
        var own = SidecarFile.Of(image);
        foreach (var file in image.Files)
        {
            var isSidecar = file == own || file.Name.Contains(DataPaths.Sidecar, StringComparison.Ordinal);
            if (!isSidecar || SidecarReader.Read(file, out _) is not { } sidecar)
                continue;
            foreach (var (id, key) in sidecar.Keys)
                Add(key.Wrapped, $"key {id}", image, file.Path);
        }
    }

    private void Add(ReadOnlyMemory<byte> wrapped, string name, DiskImage image, string file)
    {
        var kek = Array.FindIndex(_keks, candidate => KeyWrap.Unwrap(candidate.Span, wrapped.Span) is not null);
        if (kek < 0 || !_seen.Add(RowDigest.Of(wrapped.Span)))
            return;
        var nonce = Convert.ToHexStringLower(wrapped.Span[..Nonce.Size]);
        var use = $"{name} in {file} of {image.QualifiedNode} ({image.Label})";
        if (_first.TryAdd((kek, nonce), use))
            return;
        var message = $"nonce {nonce} was used twice with the KEK: to wrap {_first[(kek, nonce)]} and {use}";
        notes.Violation(new Finding(ExposureKinds.NonceReused, message)
        {
            Node = image.Node,
            Capture = image.Label,
            File = file,
            Variant = "under the KEK",
        });
    }
}
