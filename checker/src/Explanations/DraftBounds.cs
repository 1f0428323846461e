namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>The limits on which findings a drafted known-issue entry matches, from narrowest to widest.</summary>
internal enum DraftBounds
{
    /// <summary>Limits matches by the trigger's time and nodes, and by the number of findings.</summary>
    Narrow,

    /// <summary>Limits matches by their number, and to the time after any event that came shortly before.</summary>
    Time,

    /// <summary>Limits matches only by the findings' signatures.</summary>
    Signature,

    /// <summary>The drafted known-issue entry has no matching rules, and matches by symptom alone.</summary>
    None,
}
