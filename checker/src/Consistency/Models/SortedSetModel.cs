namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>The history model for Redis sorted sets with integer scores.</summary>
internal sealed class SortedSetModel : IHistoryModel
{
    public const string ModelName = "sorted-set";

    public string Name => ModelName;

    public string Summary =>
        "add [m score], remove m, incr m and read of [[m score] …], of all members or a score range (\"5 9\")";

    public IReadOnlyList<string> Consistencies => [];

    public IHistoryCheck Begin(CheckRequest request) => new SortedSetCheck(request);
}
