using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

internal static class LightLoad
{
    private const int Rate = 80;

    /// <summary>
    /// Caps the request rate, for scenarios about validation and restarts in which more load would only slow startup.
    /// </summary>
    public static PlanSettings WithLightLoad(this PlanSettings usual) =>
        usual with { Rate = Math.Min(usual.Rate, Rate) };
}
