using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Histories.Parsing;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>Collects a history's calls and runs the linearizability checker on them.</summary>
internal sealed class LinearizableHistoryCheck(
    LinearizableModel model, CheckRequest request, IReadOnlyList<(string Alias, string Name)> aliases) : IFileHistoryCheck
{
    private readonly CallTable _table = CreateTable(aliases);

    public void Add(Operation operation) => _table.Add(operation);

    public void ReadAll(HistoryInput input, Action<long> progressed) => CallReader.ReadInto(_table, input, progressed);

    public CheckReport? Found { get; private set; }

    public CheckReport Decide(SearchLimits limits, CancellationToken cancellationToken)
    {
        var checker = new LinearizabilityChecker(model, limits, request.Clock) { StopsAtProof = !request.All };
        if (!request.Explains)
            return new CheckReport(checker.Check(_table, cancellationToken));
        var result = checker.CheckAndExplain(_table, cancellationToken, decided => Found = new CheckReport(decided));
        return new CheckReport(result, result.Explanation);
    }

    private static CallTable CreateTable(IReadOnlyList<(string Alias, string Name)> aliases)
    {
        var table = new CallTable();
        foreach (var (alias, name) in aliases)
            table.Functions.Alias(alias, name);
        return table;
    }
}
