using System.ComponentModel;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>How a drafted explanation is limited, from the narrowest to the widest.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum DraftBounds
{
    /// <summary>By its trigger, that trigger's nodes, and the number of findings.</summary>
    Narrow,

    /// <summary>By the time of its trigger.</summary>
    Time,

    /// <summary>By the signatures of its findings.</summary>
    Signature,

    /// <summary>There is no explanation, and the entry matches by symptom.</summary>
    None,
}
