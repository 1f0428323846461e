namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A statement in the source of an instrumented node.</summary>
/// <param name="Name">Its name as <c>FILE:FUNCTION:LABEL</c>, which survives edits elsewhere in the file.</param>
/// <param name="File">Its file, relative to the module.</param>
/// <param name="Line">Its first line in this build.</param>
internal sealed record PointSite(string Name, string File, int Line)
{
    public override string ToString() => $"{Name} (line {Line})";
}
