namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>What a model or Redis says about a difference. It is empty if neither can judge it.</summary>
internal sealed record Opinion
{
    /// <summary>Why the candidate is wrong where the base is right.</summary>
    public string? Wrong { get; init; }

    /// <summary>Whether the candidate makes a mistake of its own, even if the base makes another.</summary>
    public bool IsRejected { get => field || Wrong is not null; init; }

    /// <summary>The referee that sides with the candidate.</summary>
    public string? ConfirmedBy { get; init; }

    /// <summary>The listed bug that gave the base its wrong answer.</summary>
    public string? Fixes { get; init; }

    /// <summary>The bug that is marked as fixed, and gives the candidate its wrong answer.</summary>
    public string? Returns { get; init; }

    /// <summary>Whether the model finds no mistake in the candidate's replies. It may still be lenient.</summary>
    public bool IsPlausible { get; init; }
}
