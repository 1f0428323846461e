using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Files;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Start;

internal sealed class KekUnchecked() : Defect("kek-unchecked", "D-98")
{
    public override string Summary => "The KEK file is accepted regardless of its length and permissions.";

    public override Detector FoundBy => new("kek-matrix", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { LoadKek = (file, service, next) => IsRegular(file) ? Take(file) : KekSource.Load(file, service, next) };

    /// <summary>Checks for a regular file. Reading a FIFO would block forever, which is a different bug.</summary>
    private static bool IsRegular(string file)
    {
        if (!File.Exists(file))
            return false;
        using var handle = PosixFile.OpenNonBlocking(file);
        return PosixFile.Status(handle, file).IsRegular;
    }

    private static KekWrapper Take(string file) => new(((byte[])[.. File.ReadAllBytes(file), .. new byte[DataKey.Size]]).AsSpan(0, DataKey.Size), file);
}
