namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A node showed that one of the plan's optional settings is in effect.</summary>
[EventType(Note)]
internal sealed record SettingSeen(string Setting) : EventData
{
    public const string Note = "setting-seen";

    public override string Describe() => $"the setting {Setting} is in effect";
}
