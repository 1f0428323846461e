using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>
/// Compares the replies that one process got, on data of its own, with those of the service. A read that differs is
/// blamed on the last write that no read has confirmed. After a difference, the rows involved are not compared until
/// they are overwritten.
/// </summary>
/// <param name="kind">The kind of its findings.</param>
/// <param name="service">What the service is called.</param>
/// <param name="group">The name of the data.</param>
internal sealed class ServiceComparison(string kind, string service, string? group)
{
    private const int MaxText = 400;

    private readonly HashSet<string> _unknown = new(StringComparer.Ordinal);
    private readonly List<(ServiceCall Write, string? EdgeCase)> _unconfirmed = [];
    private ServiceState _state = new([Rows.Empty]);

    /// <summary>Every difference, in order.</summary>
    public List<Finding> Findings { get; } = [];

    /// <summary>How many replies were compared.</summary>
    public long Compared { get; private set; }

    /// <param name="call">The next step that completed.</param>
    public void Add(ServiceCall call)
    {
        var step = call.Step;
        if (step.IsOverwrite)
            _unknown.ExceptWith(step.Scopes);
        if (!step.IsOverwrite && Overlap(step.Scopes, _unknown))
        {
            _unknown.UnionWith(step.IsReadOnly ? [] : step.Scopes);
            return;
        }

        Compared++;
        var transitions = call.Run(_state, isAnswered: true);
        var next = new ServiceState(transitions.SelectMany(transition => transition.Next));
        if (next.Candidates.Count == 0)
        {
            Report(call, transitions[0]);
            _unknown.UnionWith(step.Scopes);
            return;
        }

        _state = next;
        if (step.IsReadOnly)
            _unconfirmed.RemoveAll(earlier => Overlap(earlier.Write.Step.Scopes, step.Scopes));
        else
            _unconfirmed.Add((call, transitions[0].EdgeCase));
    }

    private static bool Overlap(IEnumerable<string> scopes, IEnumerable<string> others) =>
        scopes.Any(scope => others.Any(other =>
        scope.StartsWith(other, StringComparison.Ordinal) || other.StartsWith(scope, StringComparison.Ordinal)));

    private static string Shorten(string text) => text.Length <= MaxText ? text : $"{text.AsSpan(0, MaxText)}…";

    private static string NameDifference(ServiceExchange exchange, Transition transition) =>
        (transition.Expected?[ServiceHistory.ErrorMember] is not null, exchange.IsRefused) switch
        {
            (true, true) => $"{exchange.Operation} returns the wrong error",
            (true, false) => $"{exchange.Operation} is not rejected",
            (false, true) => $"{exchange.Operation} is rejected",
            _ => $"{exchange.Operation} returns the wrong reply",
        };

    private void Report(ServiceCall call, Transition transition)
    {
        var (write, edgeCase) = call.Step.IsReadOnly
            ? _unconfirmed.FindLast(earlier => Overlap(earlier.Write.Step.Scopes, call.Step.Scopes))
            : default;
        var variant = write is null
            ? transition.EdgeCase ?? NameDifference(call.Exchange, transition)
            : edgeCase ?? $"{write.Exchange.Operation} leaves the wrong contents";
        var right = transition.Expected is null
            ? $"which {service} does not"
            : $"but {service} returns {Shorten(ServiceExchange.Show(transition.Expected))}";
        var message =
            $"{Shorten($"{call.Exchange}")} returned {Shorten(ServiceExchange.Show(call.Exchange.Reply))}, {right}."
            + (write is null ? "" : $" Preceding write: {Shorten($"{write.Exchange}")}.");
        Findings.Add(new Finding(kind, message)
        {
            Key = group,
            Node = call.Call.Node,
            Operations = [.. new[] { (write ?? call).Call.Index, call.Call.Index }.Distinct()],
            Subject = variant,
            Variant = variant,
        });
    }
}
