using System.Collections.Immutable;
using System.Text;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A scenario's admin call or program began. The event's name is the id of its step.</summary>
/// <param name="Phase">The last phase that was confirmed.</param>
/// <param name="Values">The fresh values that a program was given to write.</param>
[EventType("action-began")]
internal sealed record ActionBegan(string Title, string Phase, ImmutableArray<string> Values) : EventData
{
    public const string Kind = "action";

    public static IEnumerable<Canary> ListCanaries(IEnumerable<RunEvent> timeline) =>
        from entry in timeline
        let began = entry.Data as ActionBegan
        where began is { Values.IsDefault: false }
        from value in began.Values
        select new Canary(began.Phase, $"(chosen by {entry.Name})", Encoding.UTF8.GetBytes(value), Acked: false);

    public override string Describe() => $"{Title} began";
}
