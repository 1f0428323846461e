using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Harness.Clusters.Features;

/// <summary>A part of the design that a build may have, under names of its own (docs/features.md).</summary>
/// <remarks>
/// The suite's code uses the usual names. A <see cref="Declaration"/> gives a build's, and they are put in where a call
/// or a command line is made. <see cref="FeatureSurvey"/> says which features a build has.
/// </remarks>
/// <param name="Names">The usual name in each role; null if the role is unused unless it is declared.</param>
internal sealed record Feature(string Name, params ImmutableArray<(string Role, string? Usual)> Names)
{
    public const string RewrapCall = "RewrapDEKs", RewriteCall = "RewriteValues", RetireCall = "RetireDEK";

    public static readonly Feature Rewrap = new(
        "rewrap",
        [(Role.Call, RewrapCall), (Role.NextKek, Flags.NextKekFile), (Role.PreviousKek, null), .. ListCommon()]);

    public static readonly Feature Rewrite = new(
        "rewrite",
        [
            (Role.Call, RewriteCall), (Role.Status, null), (Role.Key, "dek_id"), (Role.Rate, "rows_per_second"),
            (Role.Finished, "finished"), (Role.Rewritten, "rewritten"), (Role.Error, "error"), .. ListCommon(),
        ]);

    public static readonly Feature Retire =
        new("retire", [(Role.Call, RetireCall), (Role.Key, "dek_id"), (Role.Purpose, "purpose"), .. ListCommon()]);

    public static readonly Feature WriteBudget = new("write-budget", (Role.Flag, Flags.WriteBudget));

    public static readonly Feature ResyncSidecar = new("resync-sidecar")
    {
        Placeholders = ["id", "data", "sidecar", "kek", "leader"],
    };

    public static readonly Feature VerifyBackup = new("verify-backup") { Placeholders = ["backup", "sidecar", "kek"] };

    public static ImmutableArray<Feature> All { get; } =
        [Rewrap, Rewrite, Retire, WriteBudget, ResyncSidecar, VerifyBackup];

    /// <summary>What the arguments of an offline tool may refer to, as <c>{name}</c>; empty for others.</summary>
    public ImmutableArray<string> Placeholders { get; private init; } = [];

    public bool IsTool => !Placeholders.IsEmpty;

    /// <summary>The usual name of its method of <c>EncryptionAdmin</c>; null if it has none.</summary>
    public string? Call => FindUsual(Role.Call);

    public static Feature? FindByCall(string method) => All.FirstOrDefault(feature => feature.Call == method);

    public string? FindUsual(string role) => Names.FirstOrDefault(name => name.Role == role).Usual;

    private static (string, string?)[] ListCommon() =>
        [(Role.Proposer, "proposer_node_id"), (Role.Epoch, "proposer_local_epoch"), (Role.Send, null)];
}
