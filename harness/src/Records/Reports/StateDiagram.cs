using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>A table with a row for each step, and a column for each build's state after it.</summary>
internal sealed record StateDiagram(ImmutableArray<string> Builds, ImmutableArray<StateDiagram.Row> Rows)
{
    /// <param name="Cells">The lines of each build.</param>
    /// <param name="Mark">Why the reader should look at this step; null for the other steps.</param>
    internal sealed record Row(string Step, ImmutableArray<ImmutableArray<Line>> Cells, string? Mark);

    /// <summary>The state of one node, or one kind of observation.</summary>
    internal sealed record Line(string Name, ImmutableArray<Value> Values);

    internal sealed record Value(string Text, Tone Tone = Tone.Plain)
    {
        /// <summary>Whether the step changed it.</summary>
        public bool IsNew { get; init; }

        /// <summary>Whether the other build lacks it.</summary>
        public bool Differs { get; init; }
    }
}
