using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Upstream registers any writer under any key. This is a part of the defects whose workarounds rely on that, and not
/// in the catalogue.
/// </summary>
internal sealed class StrangersRegistered() : Defect("strangers-registered", "H-04")
{
    public override string Summary => "A writer is registered although it is no member, or its key does not exist.";

    public override Detector FoundBy => new("admin-abuse", "admin");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { RegistersStrangers = true } };
}
