namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>What a bug does to its users, the worst first.</summary>
internal enum Harm
{
    LosesData,

    /// <summary>It leaves data readable, or weakens its encryption.</summary>
    ExposesData,

    /// <summary>It stops a node, or its writes.</summary>
    StopsNodes,
    WrongAnswer,
    Minor,
}
