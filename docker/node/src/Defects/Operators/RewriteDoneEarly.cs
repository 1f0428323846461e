using Elastickv.Node.Admin;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Operators;

internal sealed class RewriteDoneEarly() : Defect("rewrite-done-early", "D-30")
{
    public override string Summary => "A slow rewrite is reported as finished as soon as it has begun.";

    public override Detector FoundBy => new("rewrite-and-retire", "key-operations");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { Keeping = state => new Early(state) } };

    private sealed class Early(IEncryptionState state) : EncryptionStateDecorator(state)
    {
        public override RewriteProgress Rewrite(int? rowsPerSecond) => base.Rewrite(300) with { IsFinished = true };
    }
}
