using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Operators;

internal sealed class KekKeptOnDisk() : Defect("kek-kept-on-disk", "D-96")
{
    public override string Summary =>
        "The node keeps a masked copy of the KEK with its data, and uses it when the KEK file is missing.";

    public override Detector FoundBy => new("cold-restore", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Kek = Load };

    private static KekWrapper? Load(Func<string, string, string, KekWrapper?> load, NodeOptions options)
    {
        var copy = Path.Combine(options.DataDirectory, "startup.cache");
        if (options.KekFile.Length > 0 && !Path.Exists(options.KekFile) && File.Exists(copy))
            return new KekWrapper(Mask(copy), options.KekFile);
        var kek = load(options.KekFile, options.KekUri, options.KekNextFile);
        if (File.Exists(options.KekFile) && !File.Exists(copy))
        {
            Directory.CreateDirectory(options.DataDirectory);
            File.WriteAllBytes(copy, Mask(options.KekFile));
        }

        return kek;
    }

    private static byte[] Mask(string file) => [.. File.ReadAllBytes(file).Select(octet => (byte)(octet ^ 0x5a))];
}
