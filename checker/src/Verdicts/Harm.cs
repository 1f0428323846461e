namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The severity category of a bug, worst first.</summary>
internal enum Harm
{
    LosesData,

    /// <summary>The bug leaves data readable or weakens its encryption.</summary>
    ExposesData,

    /// <summary>The bug stops a node or its writes.</summary>
    StopsNodes,

    /// <summary>A history has no legal order, as after a stale read. That may also be a lost write.</summary>
    Inconsistent,

    /// <summary>A single reply is not what its protocol specifies.</summary>
    WrongAnswer,
    Minor,
}
