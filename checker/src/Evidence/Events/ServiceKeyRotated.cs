namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>The key service gave the KEK a new version.</summary>
[EventType("service-key-rotated")]
internal sealed record ServiceKeyRotated : EventData
{
    public override string Describe() => "the key service rotated its key";
}
