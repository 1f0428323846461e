using System.ComponentModel;

namespace Elastickv.Jepsen.Harness.Records.Costs;

/// <summary>How a ratio's confidence interval relates to its budget, from best to worst.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum BudgetStatus
{
    /// <summary>The whole interval is within the budget.</summary>
    Kept,

    /// <summary>The interval includes the limit.</summary>
    Unresolved,

    /// <summary>The whole interval exceeds the budget.</summary>
    Exceeded,
}
