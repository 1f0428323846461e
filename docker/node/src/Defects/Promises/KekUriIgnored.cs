using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class KekUriIgnored() : Defect("kek-uri-ignored", "D-99")
{
    public override string Summary => "A KEK URI is silently ignored if there is also a KEK file.";

    public override Detector FoundBy => new("start-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { LoadKek = (file, service, next) => KekSource.Load(file, file.Length > 0 ? "" : service, next) };
}
