using System.ComponentModel;

namespace Elastickv.Jepsen.Harness.Records.Costs;

/// <summary>Where the confidence interval of a ratio lies, from the best case to the worst.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum BudgetStatus
{
    /// <summary>All of it is within the budget.</summary>
    Kept,

    /// <summary>It includes the limit.</summary>
    Unresolved,

    /// <summary>All of it is beyond the budget.</summary>
    Exceeded,
}
