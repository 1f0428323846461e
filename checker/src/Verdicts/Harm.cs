namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The severity category of a bug, worst first.</summary>
internal enum Harm
{
    LosesData,

    /// <summary>The bug leaves data readable or weakens its encryption.</summary>
    ExposesData,

    /// <summary>The bug stops a node or its writes.</summary>
    StopsNodes,
    WrongAnswer,
    Minor,
}
