namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>The rows that a service may hold. There are several where a reply leaves an effect open.</summary>
internal sealed class ServiceState(IEnumerable<Rows> candidates) : IEquatable<ServiceState>
{
    public IReadOnlyList<Rows> Candidates { get; } = [.. candidates.Distinct()];

    public bool Equals(ServiceState? other) =>
        other is not null && Candidates.Count == other.Candidates.Count && Candidates.All(other.Candidates.Contains);

    public override bool Equals(object? obj) => Equals(obj as ServiceState);

    public override int GetHashCode() => Candidates.Aggregate(0, (hash, rows) => hash ^ rows.GetHashCode());

    public override string ToString() => string.Join(" or ", Candidates);
}
