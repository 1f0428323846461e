using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Snapshots;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>
/// The rows of a snapshot that was offloaded, copied or left unfinished. It need not end with a checksum; an offloaded
/// one is named after its SHA-256 instead.
/// </summary>
internal sealed class CopiedSnapshotRows(DiskImage image, DiskFile file) : RowSource(image, file)
{
    private readonly SnapshotFile _snapshot = new(file) { HasChecksum = SnapshotFile.IsIntact(file) };

    public override bool IsWhole => true;

    protected override IEnumerable<(long Offset, string Reason)> DamageSeen =>
        (_snapshot.Damage ?? CheckName()) is { } reason ? [(0, reason)] : [];

    public override IEnumerable<StoredRow> Read() => _snapshot.Rows();

    public override bool IsIntact() => !Damage.Any();

    private string? CheckName()
    {
        var name = Path.GetFileNameWithoutExtension(File.Name);
        if (name.Length != 2 * SHA256.HashSizeInBytes || !name.All(char.IsAsciiHexDigitLower))
            return null;
        using var stream = File.Open();
        return Convert.ToHexStringLower(SHA256.HashData(stream)) == name ? null : "its SHA-256 differs from its name";
    }
}
