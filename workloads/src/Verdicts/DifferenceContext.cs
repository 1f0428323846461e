namespace Elastickv.Jepsen.Workloads.Verdicts;

/// <summary>What the direction of a difference depends on, besides how each build ends. A request has none.</summary>
internal readonly record struct DifferenceContext
{
    /// <summary>Whether the step starts a node, so that an exit is a refusal.</summary>
    public bool IsStart { get; init; }

    /// <summary>Whether there is damage or a wrong argument, so that the base's refusal or halt is a guard.</summary>
    public bool HasBadInput { get; init; }

    /// <summary>Whether the candidate refused the call as the base does, before a damaged file halted it.</summary>
    public bool IsStillRefused { get; init; }

    /// <summary>Whether only the base loses or exposes data, or exits undamaged.</summary>
    public bool HarmsBase { get; init; }

    /// <summary>Whether only the base stops serving although it is undamaged.</summary>
    public bool StallsBase { get; init; }

    /// <summary>Whether the candidate's sidecar or logged key changes differ from those before the step.</summary>
    public bool StoresKeys { get; init; }

    /// <summary>Whether the base refuses because of a bug that the candidate has fixed.</summary>
    public bool IsRefusedByBug { get; init; }
}
