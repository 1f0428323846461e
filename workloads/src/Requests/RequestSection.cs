namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>Rows that work on the same data.</summary>
internal sealed class RequestSection(string name)
{
    public string Name { get; } = name;

    public SectionTier Tier { get; } = name.Split('/') switch
    {
        ["more", _] => SectionTier.More,
        ["nightly", _] => SectionTier.Nightly,
        _ => SectionTier.Core,
    };

    /// <summary>Sent in order at the start of every sequence.</summary>
    public List<Request> First { get; } = [];

    /// <summary>Shuffled, and dealt out to the sequences.</summary>
    public List<Request> Any { get; } = [];

    /// <summary>Each is sent between the first and the last rows, alone and after each of the states.</summary>
    public List<List<Request>> Cases { get; } = [];

    /// <summary>The reads of the final contents.</summary>
    public List<Request> Last { get; } = [];

    /// <summary>Rows that follow the first ones in derived sequences, by the name of the state they make.</summary>
    public OrderedDictionary<string, List<Request>> States { get; } = new(StringComparer.Ordinal);

    /// <summary>The only routes that it takes; empty if it names none.</summary>
    public List<Route> Routes { get; } = [];

    public IEnumerable<Request> Rows => First.Concat(Any).Concat(Cases.SelectMany(rows => rows)).Concat(Last);
}
