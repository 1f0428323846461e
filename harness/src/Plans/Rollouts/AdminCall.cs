using Elastickv.Jepsen.Harness.Clusters.Features;

namespace Elastickv.Jepsen.Harness.Plans.Rollouts;

/// <summary>The names of the admin calls that a node may lack, as its profile lists them.</summary>
internal static class AdminCall
{
    public const string Rewrap = Feature.RewrapCall;
    public const string Rewrite = Feature.RewriteCall;
    public const string Retire = Feature.RetireCall;
}
