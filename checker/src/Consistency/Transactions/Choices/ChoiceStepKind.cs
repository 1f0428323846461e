namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>Why a proof puts one of two writes before the other.</summary>
internal enum ChoiceStepKind
{
    /// <summary>The opposite order of the two writes would create a dependency cycle.</summary>
    Deduced,

    /// <summary>The order of the two writes is assumed, to see where it leads.</summary>
    Supposed,

    /// <summary>The opposite order of the two writes was tried and failed.</summary>
    Concluded,

    /// <summary>Either order of the two writes creates a dependency cycle.</summary>
    Impossible,
}
