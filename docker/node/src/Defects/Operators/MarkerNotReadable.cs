using Elastickv.Node.Codecs;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Operators;

internal sealed class MarkerNotReadable() : Defect("upgrade-blocks-rollback", "D-108")
{
    public override string Summary => "A start rewrites the engine marker in a form that the previous build refuses.";

    public override Detector FoundBy => new("build-upgrade", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        MarkEngine = (directory, _) => File.WriteAllText(Path.Combine(directory, DataNames.Engine), "etcd/2\n"),
    };
}
