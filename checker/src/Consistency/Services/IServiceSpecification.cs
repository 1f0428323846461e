namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>
/// The sequential specification of an AWS service. An instance serves one key group and is not thread-safe.
/// </summary>
internal interface IServiceSpecification
{
    /// <summary>The atomic steps of a request: one, or one for each entry of a batch.</summary>
    /// <exception cref="NotSupportedException">The model does not cover the request.</exception>
    /// <exception cref="FormatException">The request is malformed.</exception>
    IReadOnlyList<ServiceStep> Parse(ServiceExchange exchange);
}
