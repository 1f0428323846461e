namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>What the requests of a service do. An instance serves one group of keys, on one thread at a time.</summary>
internal interface IServiceSpecification
{
    /// <summary>The atomic steps of a request: one, or one for each entry of a batch.</summary>
    /// <exception cref="NotSupportedException">The model does not cover the request.</exception>
    /// <exception cref="FormatException">The request is malformed.</exception>
    IReadOnlyList<ServiceStep> Parse(ServiceExchange exchange);
}
