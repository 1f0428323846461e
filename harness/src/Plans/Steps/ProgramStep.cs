using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>A step that runs a user's program, whose folder is then scanned like a node's disk.</summary>
internal sealed record ProgramStep : ActionStep
{
    /// <summary>The program's file name. Its location comes only from the command line or the project file.</summary>
    public required string Program { get; init; }

    public IReadOnlyList<string>? Args { get; init; }

    /// <summary>Whether the program's export is encrypted, so unreadable bytes are expected.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Sealed { get; init; }

    internal override string Title => $"the program {Program}";
}
