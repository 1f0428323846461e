namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A sidecar just before a retirement or a rewrap, after which no disk need hold these wrapped keys.</summary>
/// <param name="Content">The file. Its keys are wrapped.</param>
[EventType("keys-listed")]
internal sealed record KeysListed(string Content) : EventData
{
    public const string Note = "keys-listed";

    /// <summary>The key that is about to be retired; null before a rewrap.</summary>
    public uint? Retires { get; init; }

    public override string Describe() => "kept for the checkers";
}
