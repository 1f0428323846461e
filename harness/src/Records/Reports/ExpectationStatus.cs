namespace Elastickv.Jepsen.Harness.Records.Reports;

internal enum ExpectationStatus
{
    /// <summary>The expectation was tested and not violated.</summary>
    Held,

    Violated,

    /// <summary>The situation did not occur, was excluded, or could not be checked.</summary>
    NotReached,

    /// <summary>The build or the machine lacks a required feature.</summary>
    Unsupported,

    /// <summary>The plan contains nothing that could violate the expectation.</summary>
    NotExercised,
}
