using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Workarounds;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>The names of workarounds that let a run get past a known bug without excluding faults.</summary>
internal static class Workaround
{
    /// <summary>Changes keys only while every node is caught up, so that none skips the change by snapshot.</summary>
    public const string CatchUpBeforeKeyChange = "catch-up-before-key-change";

    /// <summary>Rebuilds a lost sidecar with epochs well above the registered ones.</summary>
    public const string RebuildSidecar = "rebuild-sidecar";

    /// <summary>Gives a joining node a rebuilt sidecar and a store that lists it as a writer.</summary>
    public const string SeedStore = "seed-store";

    /// <summary>Registers every node under a new storage key before the rotation to it.</summary>
    public const string RegisterBeforeRotation = "register-before-rotation";

    /// <summary>Lets every node register and apply one client write before any node is restarted.</summary>
    public const string WriteBeforeRestart = "write-before-restart";

    /// <summary>Rotates the raft key only once every node has registered under the current one.</summary>
    public const string WaitForRegistration = "wait-for-registration";

    public static ImmutableArray<string> All { get; } =
        [.. WorkaroundCatalogue.CreateAll().Select(workaround => workaround.Name)];
}
