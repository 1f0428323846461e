namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>Gives an <see cref="EventData"/> record its <c>type</c> in <c>timeline.jsonl</c>.</summary>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
internal sealed class EventTypeAttribute(string name) : Attribute
{
    public string Name { get; } = name;
}
