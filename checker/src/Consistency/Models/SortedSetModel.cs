namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>The history model for Redis sorted sets.</summary>
internal sealed class SortedSetModel : IHistoryModel
{
    public const string ModelName = "sorted-set";

    public string Name => ModelName;

    public string Summary =>
        "add [m score], remove m, incr m or [m by], and read of [[m score] …], in full or by a score range (\"5 9\")";

    public IReadOnlyList<string> Consistencies => [];

    public IHistoryCheck Begin(CheckRequest request) => new SortedSetCheck(request);
}
