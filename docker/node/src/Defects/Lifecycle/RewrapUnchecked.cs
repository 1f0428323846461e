using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Lifecycle;

internal sealed class RewrapUnchecked() : Defect("rewrap-unchecked", "D-96")
{
    public override string Summary => "A leader rewraps the keys without asking whether every member has the next KEK.";

    public override Detector FoundBy => new("rewrap-kek", "admin");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { PollsForRewrap = false } };
}
