using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>One atomic step of a service request, with its history operation, reply and timing.</summary>
/// <param name="Time">What the server's clock may have shown while it ran.</param>
internal sealed record ServiceCall(
    Call Call, ServiceExchange Exchange, ServiceStep Step, TimeRange Time, string Service)
    : ISpecifiedStep<Rows>
{
    public bool IsReadOnly => Step.IsReadOnly;

    public IEnumerable<(Rows Contents, ImmutableArray<Deviation> Deviations)> Run(
        Rows contents, bool isAnswered, Func<Deviation, bool> admits)
    {
        var choices = new Queue<ImmutableArray<Deviation>>([[]]);
        while (choices.TryDequeue(out var chosen))
        {
            var context = new StepContext(Time, isAnswered, chosen);
            foreach (var rows in Step.Run(contents, context).Next)
                yield return (rows, chosen.RemoveAll(one => one.Standing == Standing.Allowed));
            foreach (var other in context.Declined.Where(one => one.Standing == Standing.Allowed || admits(one)))
                choices.Enqueue(chosen.Add(other));
        }
    }

    public Mismatch Describe(Rows contents)
    {
        var transition = Step.Run(contents, new StepContext(Time, isAnswered: true));
        var rule = (transition.Expected?[ServiceHistory.ErrorMember] is not null, Exchange.IsRefused) switch
        {
            (true, true) => "returns the wrong error",
            (true, false) => "is not rejected",
            (false, true) => "is rejected",
            _ => "returns the wrong reply",
        };
        var whole = transition.Expected is null ? null : ServiceExchange.Show(transition.Expected);
        var (seen, expected) =
            CallText.ShortenBoth(ServiceExchange.Show(Exchange.Reply), whole ?? "", ServiceExchange.MaxText);
        var right = whole is null ? $"which {Service} does not" : $"but {Service} returns {expected}";
        return new Mismatch(
            $"{Exchange.Operation} {transition.Rule ?? rule}",
            $"{Exchange} returned {seen}, {right}.",
            Exchange.Position,
            whole);
    }
}
