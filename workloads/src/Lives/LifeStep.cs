using System.Collections.Immutable;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// A step of a life: one of <see cref="LifeSteps"/>, or one that <see cref="GuardSteps"/> has parsed.
/// </summary>
/// <param name="Name">The step as request files and triggers write it.</param>
/// <param name="Meaning">The step in plain words.</param>
/// <param name="Rank">Returns how early it follows an undamaged, serving life, from 0; null for never.</param>
internal sealed record LifeStep(string Name, string Meaning, ClusterStep Action, Func<Life, int?> Rank)
{
    public ImmutableArray<string> Words { get; } = [.. Name.Split(' ', '+')];

    /// <summary>The plainer steps that do the same, which triggers see in place of its name; empty for none.</summary>
    public string TriggerName { get; init; } = Name;

    public string Verb => Words[0];

    /// <summary>The word that names this step in a cause: the call that it makes, or else its verb.</summary>
    public string Subject => Words.SkipWhile(word => word != "call").ElementAtOrDefault(1) ?? Verb;

    /// <summary>The start that this step makes from copies of the nodes' files; null if it makes none.</summary>
    public ClusterStep.Restart? Start => ((Action as ClusterStep.Hindered)?.Inner ?? Action) as ClusterStep.Restart;

    /// <summary>The call that this step makes, alone or in a lawful circumstance; null if it makes none.</summary>
    public KeyCall? Call => ((Action as LawfulStep.Amid)?.Inner ?? Action) as KeyCall;

    public bool IsStart => Start is not null || Action is ClusterStep.Found;

    /// <summary>
    /// Whether the step begins by killing every node. A life can resume from copies only at such steps.
    /// </summary>
    public bool Kills => IsStart || Action is ClusterStep.Stop;

    public DiskEdit? Edit => Start?.Edit ?? (Action as ClusterStep.Damage)?.Edit;

    /// <summary>Whether the step is damage or an operator's mistake, after which the node may refuse to run.</summary>
    public bool IsFault { get; init; }

    /// <summary>Whether the fault is only what a crash leaves behind, so that the node must run.</summary>
    public bool IsHarmless { get; init; }

    /// <summary>Whether the fault is a setting that a node may refuse, but that does no harm if it starts.</summary>
    public bool IsUnusedSetting { get; init; }

    /// <summary>Whether its outcome depends on timing, so that it makes its life <see cref="Life.IsTimed"/>.</summary>
    public bool IsTimed { get; init; }

    public bool NeedsPair { get; init; }

    public bool ChangesKeys { get; init; }

    /// <summary>Whether a client's writes end the step.</summary>
    public bool Writes { get; init; }

    /// <summary>Whether the files that a lone node leaves behind at an exit are compared.</summary>
    public bool ComparesLeftovers { get; init; }

    public bool Has(string word) => Words.Contains(word);
}
