using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

internal static class LightLoad
{
    private const int Rate = 80;

    /// <summary>For guards, repairs and repeated starts. Clients only leave data there, and slow the starts.</summary>
    public static PlanSettings WithLightLoad(this PlanSettings usual) =>
        usual with { Rate = Math.Min(usual.Rate, Rate) };
}
