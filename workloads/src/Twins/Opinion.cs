namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// The assessment of a difference by a model or a real Redis server. It is empty if neither can decide.
/// </summary>
internal sealed record Opinion
{
    /// <summary>Why the candidate is wrong where the base is right.</summary>
    public string? Wrong { get; init; }

    /// <summary>Whether the candidate's reply is wrong in a new way, even if the baseline's is also wrong.</summary>
    public bool IsRejected { get => field || Wrong is not null; init; }

    /// <summary>The model or server that confirms the candidate's reply, if any.</summary>
    public string? ConfirmedBy { get; init; }

    /// <summary>The ID of the known issue that caused the baseline's wrong reply, if any.</summary>
    public string? Fixes { get; init; }

    /// <summary>Whether the base's reply was wrong, and the candidate's is right.</summary>
    public bool IsCure => (Fixes ?? ConfirmedBy) is not null;

    /// <summary>The ID of the fixed bug that has regressed in the candidate, if any.</summary>
    public string? Returns { get; init; }

    /// <summary>Whether the model, which may be lenient, accepts the candidate's replies.</summary>
    public bool IsPlausible { get; init; }
}
