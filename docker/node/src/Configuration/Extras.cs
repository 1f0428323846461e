namespace Elastickv.Node.Configuration;

/// <summary>
/// The switch for features that upstream lacks: planted defects and the <c>resync-sidecar</c>, <c>health</c> and
/// <c>admin</c> commands. <c>ELASTICKV_NODE_EXTRAS=off</c> or the upstream profile disables them, to test the suite
/// against an upstream-like node.
/// </summary>
public static class Extras
{
    public const string Variable = "ELASTICKV_NODE_EXTRAS";
    private const string Off = "off";

    public static bool AreOn(Func<string, string?> environment) =>
        environment(Variable) != Off && !NodeProfiles.IsUpstream(environment);
}
