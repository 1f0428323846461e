namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>How often each build gave an observation when the same test was sent to both.</summary>
/// <param name="BaseHits">Null if there is no base.</param>
internal readonly record struct Tally(int Trials, int Hits, int? BaseHits)
{
    public Tally Add(bool isHit, bool isBaseHit) =>
        new(Trials + 1, Hits + (isHit ? 1 : 0), BaseHits + (isBaseHit ? 1 : 0));
}
