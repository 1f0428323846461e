using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.KeyServices;

internal static class LocalKeyService
{
    /// <summary>Skips the test if the service's program is missing. In CI that is a failure.</summary>
    public static void Require(KeyServiceKind kind)
    {
        if (KeyServiceHost.FindMissingProgram(kind) is not { } program)
            return;
        if (Environment.GetEnvironmentVariable("ELASTICKV_JEPSEN_NEEDS_KEY_SERVICES") is { Length: > 0 })
            Assert.Fail($"{program} is not on the PATH");
        Assert.Ignore($"{program} is not on the PATH");
    }
}
