namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>
/// The typed fields of a <see cref="RunEvent"/>. Checkers and reports read these, never the text in
/// <see cref="RunEvent.Detail"/>. A new kind is a record in this assembly with an <see cref="EventTypeAttribute"/>.
/// </summary>
public abstract record EventData
{
    /// <summary>Formats the fields for a person. The text is stored as the event's detail.</summary>
    public abstract string? Describe();
}
