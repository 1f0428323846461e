using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>A service as a sequential specification, for the steps that were added to it.</summary>
internal sealed class ServiceModel : IModel<ServiceState>
{
    private const int BytesPerCandidate = 1024;

    private readonly Dictionary<OperationValue, ServiceCall> _calls = [];

    public string Name => "service";

    public ServiceState Initial { get; } = new([Rows.Empty]);

    /// <summary>
    /// Returns the step as the search and its explanations see it. The search takes calls with equal values to be
    /// interchangeable, so each value ends with a number of its own.
    /// </summary>
    public Call Add(ServiceCall call)
    {
        var (request, reply) = (ServiceExchange.Show(call.Exchange.Request), ServiceExchange.Show(call.Exchange.Reply));
        var value = OperationValue.Of(
            OperationValue.Of(request), OperationValue.Of("->"), OperationValue.Of(reply), _calls.Count);
        _calls.Add(value, call);
        return call.Call with { Function = call.Exchange.Operation, Value = value };
    }

    public bool Step(ServiceState state, in Call call, out ServiceState next)
    {
        next = new ServiceState(_calls[call.Value].Run(state, call.IsOk).SelectMany(transition => transition.Next));
        return next.Candidates.Count > 0;
    }

    public bool IsReadOnly(in Call call) => _calls[call.Value].Step.IsReadOnly;

    public bool IsObservation(in Call call) => true;

    public bool Accepts(in Call call) => _calls.ContainsKey(call.Value);

    public long BytesOf(ServiceState state) => BytesPerCandidate * state.Candidates.Count;
}
