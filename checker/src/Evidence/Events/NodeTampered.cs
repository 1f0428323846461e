namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A node's files or flags were changed so that it must refuse to start (<see cref="RunEventKind.Tampered"/>).</summary>
/// <param name="Variant">The variant of the fault, as plans name it; null if the fault has only one.</param>
[EventType("node-tampered")]
internal sealed record NodeTampered(string? Variant) : EventData
{
    /// <summary>
    /// The tampering variant that makes the sidecar world-readable. A node may accept it, since only the KEK file's
    /// mode must be enforced.
    /// </summary>
    public const string ReadableSidecar = "with mode 0644";

    public override string? Describe() => Variant;
}
