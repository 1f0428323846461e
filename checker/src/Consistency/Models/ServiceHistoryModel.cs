using Elastickv.Jepsen.Checker.Consistency.Services;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>The history model for requests to an AWS service; see <see cref="ServiceHistory"/>.</summary>
/// <param name="specify">Makes the specification for the requests of one group of keys.</param>
internal sealed class ServiceHistoryModel(
    string name, string service, Func<IReadOnlyList<ServiceExchange>, IServiceSpecification> specify) : IHistoryModel
{
    public string Name => name;

    public string Summary =>
        $"read, request and sequence of [[operation request reply] …]: linearizable, with the replies of {service}";

    public IReadOnlyList<string> Consistencies => [];

    public IHistoryCheck Begin(CheckRequest request) => new ServiceCheck(name, service, specify, request);
}
