namespace Elastickv.Jepsen.Checker.Tests.Oracles;

/// <summary>The size of seeded samples. Full ones take minutes, so they are left to the nightly job.</summary>
internal static class Thoroughness
{
    /// <summary>Set to 1, it makes every sample a full one.</summary>
    public const string Variable = "ELASTICKV_JEPSEN_THOROUGH";

    private const int Part = 40;

    /// <param name="full">How many a thorough run takes.</param>
    public static int Of(int full) => Of(full, full / Part);

    public static int Of(int full, int quick) =>
        Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } ? full : quick;
}
