namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>Runs a program of the user's, whose folder is then searched like a disk.</summary>
internal sealed record ProgramStep : ActionStep
{
    /// <summary>A file name without a folder. Only the command line or the project file says where it is.</summary>
    public required string Program { get; init; }

    public IReadOnlyList<string>? Args { get; init; }

    internal override string Title => $"the program {Program}";
}
