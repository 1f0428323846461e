using Elastickv.Node.Guards;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Start;

internal sealed class RefusalChangesEpoch() : Defect("refusal-changes-epoch", "D-105")
{
    public override string Summary =>
        "The node increments the epoch in its sidecar before its startup checks, so a refused start changes the file.";

    public override Detector FoundBy => new("kek-matrix", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        CheckStart = (isEnabled, kek, file) =>
        {
            if (isEnabled && file?.Read() is { } sidecar)
                file.Write(LocalEpochs.Raise(sidecar));
            StartupGuards.Check(isEnabled, kek, file);
        },
    };
}
