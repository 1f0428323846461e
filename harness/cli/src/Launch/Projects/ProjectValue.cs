namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>The value type of a project file key.</summary>
internal enum ProjectValue
{
    Flag,
    Text,
    Texts,
    Path,
    Paths,
}
