using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;

/// <summary>Tracks the values stored by writes and compare-and-sets, to detect reads of any others.</summary>
internal sealed class RegisterOrigins(OperationValue initial) : IOrigins
{
    private readonly HashSet<OperationValue> _written = [initial];

    public void Add(in Call call)
    {
        if (call.Function is FunctionName.Write)
            _written.Add(call.Value);
        else if (call.Function is FunctionName.Cas)
            _written.Add(CasPair.Of(call.Value).New);
    }

    public bool CanExplain(in Call call) => call.Function switch
    {
        FunctionName.Read => _written.Contains(call.Value),
        FunctionName.Cas => _written.Contains(CasPair.Of(call.Value).Old),
        _ => true,
    };
}
