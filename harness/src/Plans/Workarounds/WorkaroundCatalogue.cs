using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>The registry of all workarounds. Code outside this folder refers to none directly.</summary>
internal static class WorkaroundCatalogue
{
    /// <summary>Creates all workarounds, in the order in which their hooks run.</summary>
    public static ImmutableArray<WorkaroundHooks> CreateAll() =>
    [
        new WaitForRegistration(),
        new CatchUpBeforeKeyChange(),
        new RebuildSidecar(),
        new SeedStore(),
        new RegisterBeforeRotation(),
        new WriteBeforeRestart(),
    ];

    /// <summary>Creates the workarounds that the given known issues require.</summary>
    public static IEnumerable<WorkaroundHooks> Create(params ImmutableArray<Avoidance> avoid) =>
        avoid.All(avoidance => avoidance.Workarounds.IsEmpty)
            ? []
            : CreateAll().Where(workaround => avoid.Any(avoidance => avoidance.Workarounds.Contains(workaround.Name)));
}
