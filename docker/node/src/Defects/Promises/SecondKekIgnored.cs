using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class SecondKekIgnored() : Defect("second-kek-ignored", "D-99")
{
    public override string Summary => "A KEK in the environment is silently ignored if there is also a KEK file.";

    public override Detector FoundBy => new("start-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        LoadKek = (file, service, next) =>
        {
            if (file.Length > 0)
                Environment.SetEnvironmentVariable(KekEnvironment.VariableName, null);
            return KekSource.Load(file, service, next);
        },
    };
}
