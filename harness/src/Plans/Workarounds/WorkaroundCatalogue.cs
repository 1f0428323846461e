using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>Every workaround. No code outside this folder names one.</summary>
internal static class WorkaroundCatalogue
{
    /// <summary>New instances, in the order in which their hooks run.</summary>
    public static ImmutableArray<WorkaroundHooks> CreateAll() =>
    [
        new RaiseSidecarIndex(),
        new WaitForRegistration(),
        new CatchUpBeforeKeyChange(),
        new TransferWhenStalled(),
        new RebuildSidecar(),
        new SeedStore(),
        new RegisterBeforeRotation(),
        new WriteBeforeRestart(),
        new ForwardCanaries(),
    ];

    /// <summary>New instances of those that some known issues ask for.</summary>
    public static IEnumerable<WorkaroundHooks> Create(params ImmutableArray<Avoidance> avoid) =>
        avoid.All(avoidance => avoidance.Workarounds.IsEmpty)
            ? []
            : CreateAll().Where(workaround => avoid.Any(avoidance => avoidance.Workarounds.Contains(workaround.Name)));
}
