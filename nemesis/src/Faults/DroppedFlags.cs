using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Starts an encrypted node without some of its encryption flags. It must refuse rather than continue in cleartext
/// (H-09, D-102 to D-104).
/// </summary>
internal sealed record DroppedFlags : MisstartFault
{
    internal const string All = "without any flag of encryption";

    private const string OnlyPath = "with only --encryptionSidecarPath", OnlyEnabled = "with only --encryption-enabled";

    private static readonly ImmutableSortedDictionary<string, ImmutableArray<string>> OmittedFlags = new Dictionary<string, ImmutableArray<string>>
    {
        ["without --encryption-enabled"] = [Flags.Enabled],
        ["without --encryptionSidecarPath"] = [Flags.SidecarPath],
        ["without --kekFile"] = [Flags.KekFile],
        ["without both flags"] = [Flags.Enabled, Flags.SidecarPath],
        [OnlyPath] = [Flags.Enabled, Flags.KekFile],
        [OnlyEnabled] = [Flags.SidecarPath, Flags.KekFile],
        [All] = EncryptionFlags.All,
    }.ToImmutableSortedDictionary(StringComparer.Ordinal);

    internal override FaultDescription Description => new()
    {
        Name = "dropped-flags",
        Group = FaultGroup.Keys,
        Summary = "Starts an encrypted node without some or all of its encryption flags. It must refuse to start.",
        Traits = FaultTraits.Stops | FaultTraits.NeedsKekFile,
        After = RolloutAction.Bootstrap,
    };

    protected override ImmutableArray<string> Ways => Every;

    /// <summary>Every combination of flags that can be missing.</summary>
    public static ImmutableArray<string> Every { get; } = [.. OmittedFlags.Keys];

    private protected override ImmutableArray<string> DrawnWays => Every.RemoveRange([OnlyPath, OnlyEnabled]);

    protected override string Reason => StartReason.DroppedFlags;

    protected override StartChange ChangeOf(FaultScene scene) => new() { Without = OmittedFlags[Way] };
}
