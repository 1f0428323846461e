namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>The justification for the order of a write pair in a proof.</summary>
internal enum ChoiceStepKind
{
    /// <summary>The other order would close a cycle.</summary>
    Deduced,

    /// <summary>The order is a guess.</summary>
    Supposed,

    /// <summary>The other order was tried and failed.</summary>
    Concluded,

    /// <summary>Both orders close a cycle, which completes the proof.</summary>
    Impossible,
}
