using System.ComponentModel;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>What came of an expectation.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ExpectationStatus
{
    /// <summary>What it is about was tested, and no checker refuted it.</summary>
    Held,

    /// <summary>A checker refuted it.</summary>
    Violated,

    /// <summary>What it is about did not happen, was avoided, or could not be checked.</summary>
    NotReached,

    /// <summary>The node lacks what it is about, or this machine cannot do it.</summary>
    Unsupported,

    /// <summary>The plan has nothing that could refute it, such as an unsafe admin call.</summary>
    NotExercised,
}
