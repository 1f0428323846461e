namespace Elastickv.Jepsen.Harness.Plans.Rollouts;

/// <summary>The names of the admin calls that a node may lack, as its profile lists them.</summary>
internal static class AdminCall
{
    public const string Rewrap = "RewrapDEKs";
    public const string Rewrite = "RewriteValues";
    public const string Retire = "RetireDEK";
}
