namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Whether the current command may open the nodes' ports on all interfaces of an Engine's host.</summary>
internal static class OpenPorts
{
    public const string Option = "--open-ports";

    private static readonly AsyncLocal<bool> Allowed = new();

    public static bool AreAllowed
    {
        get => Allowed.Value;
        set => Allowed.Value = value;
    }
}
