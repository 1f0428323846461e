namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>What a key of the project file takes.</summary>
internal enum ProjectValue
{
    Flag,
    Text,
    Texts,
    Path,
    Paths,
}
