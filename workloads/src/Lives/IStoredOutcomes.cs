namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Digests of the outcomes that the base gave in earlier comparisons.</summary>
internal interface IStoredOutcomes
{
    bool Has(string life);

    bool Matches(string life, string outcome);

    void Add(string life, string outcome);
}
