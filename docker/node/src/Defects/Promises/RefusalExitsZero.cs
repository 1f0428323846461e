using Elastickv.Node.Encryption;
using Elastickv.Node.Guards;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class RefusalExitsZero() : Defect("refusal-exits-zero", "D-106")
{
    public override string Summary => "A refused start ends with exit code 0.";

    public override Detector FoundBy => new("start-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        CheckStart = (isEnabled, kek, file) =>
        {
            try
            {
                StartupGuards.Check(isEnabled, kek, file);
            }
            catch (EncryptionException refusal)
            {
                Console.Error.WriteLine(refusal.Message);
                Environment.Exit(0);
            }
        },
    };
}
