namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>
/// A section of a request table: requests that operate on the same data, with their setup and final reads.
/// </summary>
internal sealed class RequestSection(string name)
{
    public string Name { get; } = name;

    public SectionTier Tier { get; } = name.Split('/') switch
    {
        ["more", _] => SectionTier.More,
        ["nightly", _] => SectionTier.Nightly,
        _ => SectionTier.Core,
    };

    /// <summary>The setup requests, sent in order at the start of every sequence.</summary>
    public List<Request> First { get; } = [];

    /// <summary>The order-independent requests, which are shuffled and distributed among the sequences.</summary>
    public List<Request> Any { get; } = [];

    /// <summary>
    /// The section's fixed request lists. Each is sent between <c>First</c> and <c>Last</c>: once as it is, and once
    /// after each setup in <c>States</c>.
    /// </summary>
    public List<List<Request>> Cases { get; } = [];

    /// <summary>The reads of the final contents.</summary>
    public List<Request> Last { get; } = [];

    /// <summary>Named lists of additional setup requests, each producing a different initial state.</summary>
    public OrderedDictionary<string, List<Request>> States { get; } = new(StringComparer.Ordinal);

    /// <summary>The cluster topologies to which the section is restricted; empty for no restriction.</summary>
    public List<Route> Routes { get; } = [];

    public IEnumerable<Request> Rows => First.Concat(Any).Concat(Cases.SelectMany(rows => rows)).Concat(Last);
}
