namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>Why a node was started: the names of <see cref="RunEventKind.NodeStart"/> events.</summary>
public static class StartReason
{
    public const string First = "first";

    /// <summary>After a stop, with nothing changed.</summary>
    public const string Restart = "restart";

    /// <summary>With its sidecar removed: it must refuse.</summary>
    public const string WipedSidecar = "wiped-sidecar";

    /// <summary>With an earlier sidecar of its own: it must refuse.</summary>
    public const string OlderSidecar = "older-sidecar";

    /// <summary>With a sidecar that somebody changed: it must refuse.</summary>
    public const string ForgedSidecar = "forged-sidecar";

    /// <summary>With another key-encryption key, or one that is not kept as it must be: it must refuse.</summary>
    public const string WrongKek = "wrong-kek";

    /// <summary>Without flags that say that it is encrypted: it must refuse.</summary>
    public const string DroppedFlags = "dropped-flags";

    /// <summary>While its key service is down or denies access: it must refuse.</summary>
    public const string NoKeyService = "no-key-service";

    /// <summary>With files that are not as it left them: it may refuse.</summary>
    public const string SpoiltDisk = "spoilt-disk";

    /// <summary>To end itself between two steps that last: it may do so before it serves.</summary>
    public const string KillSwitch = "kill-switch";

    /// <summary>With an empty disk, to be added to the group anew.</summary>
    public const string Newcomer = "newcomer";

    /// <summary>After its sidecar was rebuilt or put back.</summary>
    public const string RebuiltSidecar = "rebuilt-sidecar";
}
