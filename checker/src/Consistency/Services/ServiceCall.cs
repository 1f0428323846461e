using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>A step with the operation and the request that it is part of.</summary>
/// <param name="Call">The operation.</param>
/// <param name="Exchange">The request and its reply.</param>
/// <param name="Step">The step.</param>
/// <param name="Time">What the server's clock may have shown while it ran.</param>
internal sealed record ServiceCall(Call Call, ServiceExchange Exchange, ServiceStep Step, TimeRange Time)
{
    public List<Transition> Run(ServiceState state, bool isAnswered) =>
        [.. state.Candidates.Select(rows => Step.Run(rows, Time, isAnswered))];
}
