namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>What it means for the verdict that a history needs a <see cref="Deviation"/>.</summary>
internal enum Standing
{
    /// <summary>The service never does it.</summary>
    Violation,

    /// <summary>The service may do it, and the model cannot tell whether it was right to.</summary>
    Inconclusive,

    /// <summary>The service may do it. It is not reported.</summary>
    Allowed,
}
