namespace Elastickv.Jepsen.Checker.Evidence.Events;

[EventType("service-key-rotated")]
internal sealed record ServiceKeyRotated : EventData
{
    public override string Describe() => "the key service rotated its key";
}
