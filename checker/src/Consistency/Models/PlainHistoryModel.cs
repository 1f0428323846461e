namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>A history model with a check of its own, and without options.</summary>
internal sealed record PlainHistoryModel(string Name, string Summary, Func<CheckRequest, IHistoryCheck> Create)
    : IHistoryModel
{
    public IReadOnlyList<string> Consistencies => [];

    public IHistoryCheck Begin(CheckRequest request) => Create(request);
}
