namespace Elastickv.Jepsen.Harness.Plans.Workloads;

/// <summary>
/// The client of one Jepsen process. It performs one operation at a time, and must not retry a write that may have
/// taken effect.
/// </summary>
internal interface IClient : IAsyncDisposable
{
    /// <summary>False once the connection is lost: every further operation would fail.</summary>
    bool IsUsable { get; }

    /// <summary>Performs one operation. Node and connection errors are returned as outcomes, never thrown.</summary>
    Task<Completion> InvokeAsync(Invocation invocation, CancellationToken cancellationToken);
}
