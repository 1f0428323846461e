using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: any writer can be registered under any key. It is not in the catalogue, but is included by defects whose
/// workarounds need this upstream behavior.
/// </summary>
internal sealed class StrangersRegistered() : Defect("strangers-registered", "H-04")
{
    public override string Summary => "A writer is registered although it is no member, or its key does not exist.";

    public override Detector FoundBy => new("admin-abuse", "admin");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { RegistersStrangers = true } };
}
