using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: any writer can be registered under any key, as in elastickv. Not catalogued: other defects include it
/// because their workarounds rely on it.
/// </summary>
internal sealed class StrangersRegistered() : Defect("strangers-registered", "H-04")
{
    public override string Summary => "A writer is registered although it is no member, or its key does not exist.";

    public override Detector FoundBy => new("admin-abuse", "admin");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { RegistersStrangers = true } };
}
