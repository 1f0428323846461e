using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Files;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>
/// Lists the guarantees whose violation each workaround can mask. A run that used the workaround is no evidence for
/// them.
/// </summary>
internal static class MaskedPromises
{
    private static readonly ImmutableArray<string> Restarts = ["survives-crash", "survives-power-loss"];
    private static readonly ImmutableArray<string> Sidecars = ["sidecars-agree", "sidecar-private"];

    public static ImmutableArray<string> List(string workaround) => workaround switch
    {
        Workaround.WaitForRegistration => ["writers-registered"],
        Workaround.CatchUpBeforeKeyChange => ["snapshot-brings-keys", "sidecars-agree", "rotation-takes-effect"],
        Workaround.RebuildSidecar => [.. Sidecars, "sidecar-rebuilt", "nonces-unique", "writers-registered"],
        Workaround.SeedStore =>
            [.. Sidecars, "snapshot-brings-keys", "writers-registered", "store-encrypted", "replicas-agree"],
        Workaround.RegisterBeforeRotation or Workaround.WriteBeforeRestart => [.. Restarts, "writers-registered"],
        _ => RemovedNames.Workarounds.GetValueOrDefault(workaround, []),
    };
}
