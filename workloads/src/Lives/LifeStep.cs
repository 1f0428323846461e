using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>One kind of lifecycle test step, as listed in <see cref="LifeSteps"/>.</summary>
/// <param name="Name">The step as request files write it. Its first word selects the action.</param>
/// <param name="Meaning">The step in plain words.</param>
/// <param name="Rank">Returns how early it follows an undamaged, serving life, from 0; null for never.</param>
internal sealed record LifeStep(string Name, string Meaning, Func<Life, int?> Rank)
{
    public ImmutableArray<string> Words { get; } = [.. Name.Split(' ', '+')];

    public string Verb => Words[0];

    /// <summary>Whether the step starts node processes. Tests can resume from saved files only at such steps.</summary>
    public bool IsStart { get; init; }

    /// <summary>
    /// Whether the step simulates damage or an operator's mistake, after which the node may refuse to run.
    /// </summary>
    public bool IsFault { get; init; }

    public bool NeedsPair { get; init; }

    public bool ChangesKeys { get; init; }

    /// <summary>The flags that the start leaves out.</summary>
    public ImmutableArray<string> Without { get; init; } = [];

    /// <summary>The change to the sidecar's JSON before the start.</summary>
    public Action<JsonNode>? Edit { get; init; }

    public bool Has(string word) => Words.Contains(word);
}
