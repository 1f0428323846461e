using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>A lock with <c>acquire</c>, which only succeeds while it is free, and <c>release</c>, which only succeeds while it is held (Knossos' mutex).</summary>
internal sealed class MutexModel : IModel<bool>
{
    public string Name => "mutex";

    /// <summary>False: the lock starts out free.</summary>
    public bool Initial => false;

    public bool Step(bool state, in Call call, out bool next)
    {
        next = call.Function is FunctionName.Acquire;
        return state != next;
    }

    public bool IsReadOnly(in Call call) => false;

    /// <summary>Returns true, because every successful call reveals whether the lock was held.</summary>
    public bool IsObservation(in Call call) => true;

    public bool Accepts(in Call call) => call.Function is FunctionName.Acquire or FunctionName.Release;
}
