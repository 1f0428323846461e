namespace Elastickv.Jepsen.Cli.Launch.Projects;

internal enum ProjectValue
{
    Flag,
    Text,
    Texts,
    Path,
    Paths,
}
