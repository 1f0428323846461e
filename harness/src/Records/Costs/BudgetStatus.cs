namespace Elastickv.Jepsen.Harness.Records.Costs;

/// <summary>How a ratio's confidence interval relates to its budget, from best to worst.</summary>
internal enum BudgetStatus
{
    /// <summary>The measurement's whole confidence interval is within the budget.</summary>
    Kept,

    /// <summary>The measurement's confidence interval straddles the budget.</summary>
    Unresolved,

    /// <summary>The measurement's whole confidence interval exceeds the budget.</summary>
    Exceeded,
}
