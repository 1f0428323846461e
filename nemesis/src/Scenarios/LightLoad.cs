using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

internal static class LightLoad
{
    private const int Rate = 80;

    /// <summary>For guards, repairs and repeated starts. Their clients only leave data, and more slows every start.</summary>
    public static PlanSettings WithLightLoad(this PlanSettings usual) =>
        usual with { Rate = Math.Min(usual.Rate, Rate) };
}
