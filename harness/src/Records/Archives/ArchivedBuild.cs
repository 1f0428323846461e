using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>The build that a run tested. Two runs tested the same one only if all parts are equal.</summary>
/// <param name="Program">The name of the binary, or of the image without its tag; empty if not recorded.</param>
internal sealed record ArchivedBuild(string Program, string? Commit, string? Digest)
{
    private const int ShortLength = 10;

    /// <summary>Whether anything tells the build from others of its program.</summary>
    public bool IsIdentified => (Commit ?? Digest) is not null;

    /// <summary>The start of its commit, or else of its digest.</summary>
    public string Label =>
        (Commit ?? Digest?.Split(':')[^1] ?? "unknown") is var text && text.Length > ShortLength
            ? text[..ShortLength]
            : text;

    public static string NameProgram(RunSubject? subject) => subject switch
    {
        null => "",
        { IsNamed: false } => "the reference node",
        { Driver: RunSubject.DockerDriver } => subject.Node.Split('@')[0].Split('/')[^1].Split(':')[0],
        _ => Path.GetFileName(subject.Node),
    };
}
