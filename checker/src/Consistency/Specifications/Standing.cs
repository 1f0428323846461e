namespace Elastickv.Jepsen.Checker.Consistency.Specifications;

/// <summary>The effect of a <see cref="Deviation"/> on the verdict.</summary>
internal enum Standing
{
    /// <summary>The real service never behaves this way, so the history is invalid.</summary>
    Violation,

    /// <summary>
    /// The real service may behave this way, but the model cannot verify it, so the verdict is unknown.
    /// </summary>
    Inconclusive,

    /// <summary>The behaviour is legal and is not reported.</summary>
    Allowed,
}
