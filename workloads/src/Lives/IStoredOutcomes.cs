namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>A cache of digests of the outcomes that lives had on the base build in earlier comparisons.</summary>
internal interface IStoredOutcomes
{
    bool Has(string life);

    bool Matches(string life, string outcome);

    void Add(string life, string outcome);
}
