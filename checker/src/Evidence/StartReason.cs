namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>Why a node was started: the names of <see cref="RunEventKind.NodeStart"/> events.</summary>
internal static class StartReason
{
    public const string First = "first";

    /// <summary>A normal restart with unchanged files and flags.</summary>
    public const string Restart = "restart";

    /// <summary>A start with the sidecar deleted, which the node must refuse.</summary>
    public const string WipedSidecar = "wiped-sidecar";

    /// <summary>A start with a rolled-back sidecar, which the node must refuse.</summary>
    public const string OlderSidecar = "older-sidecar";

    /// <summary>A start with a tampered sidecar, which the node must refuse.</summary>
    public const string ForgedSidecar = "forged-sidecar";

    /// <summary>A start with a wrong or improperly stored key-encryption key, which the node must refuse.</summary>
    public const string WrongKek = "wrong-kek";

    /// <summary>A start without the encryption flags, which the node must refuse.</summary>
    public const string DroppedFlags = "dropped-flags";

    /// <summary>A start while the key service is down or denies access, which the node must refuse.</summary>
    public const string NoKeyService = "no-key-service";

    /// <summary>A start with corrupted or altered files, which the node may refuse.</summary>
    public const string SpoiltDisk = "spoilt-disk";

    /// <summary>
    /// A start with a crash point armed between two durable steps. The node may exit before it serves.
    /// </summary>
    public const string KillSwitch = "kill-switch";

    /// <summary>A start with an empty disk, to join the Raft group as a new member.</summary>
    public const string Newcomer = "newcomer";

    /// <summary>A start after the sidecar was rebuilt or restored.</summary>
    public const string RebuiltSidecar = "rebuilt-sidecar";
}
