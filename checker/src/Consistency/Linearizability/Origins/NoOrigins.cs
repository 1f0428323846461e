using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;

/// <summary>
/// An <see cref="IOrigins"/> that accepts every call, for models whose values cannot be traced to writes.
/// </summary>
internal sealed class NoOrigins : IOrigins
{
    public void Add(in Call call)
    {
    }

    public bool CanExplain(in Call call) => true;
}
