namespace Elastickv.Jepsen.Checker.Evidence;

/// <summary>
/// The names of <see cref="RunEventKind.NodeExit"/> events, which give the reason for an exit that the suite did not
/// request.
/// </summary>
internal static class ExitReason
{
    /// <summary>The node exited on its own, with no known external cause.</summary>
    public const string Itself = "unrequested";

    /// <summary>The node's host went down.</summary>
    public const string Host = "host-down";

    /// <summary>The node exited as expected, during a disk fault that no node can survive.</summary>
    public const string Excused = "excused";
}
