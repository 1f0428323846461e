using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

/// <summary>Lets a test watch searches: every call leads to a new and large state, but <c>wrong</c> never fits.</summary>
internal sealed class WatchedModel : IModel<int>
{
    public const long StateBytes = 1 << 20;

    /// <summary>So many calls that a search looks at its limits once before it is through.</summary>
    public const int Many = 1_030;

    private int _searches;

    /// <summary>How many were begun.</summary>
    public int Searches => _searches;

    /// <summary>Is told the state before each step.</summary>
    public Action<int>? OnStep { get; set; }

    public string Name => "watched";

    public int Initial
    {
        get
        {
            Interlocked.Increment(ref _searches);
            return 0;
        }
    }

    public bool Step(int state, in Call call, out int next)
    {
        OnStep?.Invoke(state);
        next = state + 1;
        return call.Function is not "wrong";
    }

    public bool IsReadOnly(in Call call) => false;

    public bool IsObservation(in Call call) => true;

    public bool Accepts(in Call call) => true;

    public long BytesOf(int state) => StateBytes;
}
