namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>The order in which explanations apply. A violation goes to the most exact one that removes it.</summary>
internal enum ExplanationStage
{
    /// <summary>Changes operations to what the disks prove.</summary>
    Correct,

    /// <summary>The same, where the proof assumes an order between the logs of several groups.</summary>
    Infer,

    /// <summary>Demands less of some operations.</summary>
    Weaken,

    /// <summary>Looks in the log for damage to the keys that are still invalid.</summary>
    Search,

    /// <summary>Excuses findings about nodes and their disks.</summary>
    Excuse,
}
