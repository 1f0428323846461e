namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>
/// The bugs that a project has fixed. Each has a file of its own, so the fixes of two branches merge without conflict.
/// </summary>
/// <param name="project">The folder of the project file.</param>
internal sealed class FixedBugFolder(string project)
{
    public const string Name = "jepsen-fixed";

    private const string Extension = ".txt";

    public string Root { get; } = Path.Combine(project, Name);

    public string Locate(string id) => Path.Combine(Root, Uri.EscapeDataString(id) + Extension);

    public List<string> ListIds() => !Directory.Exists(Root) ? [] :
    [
        .. Directory.EnumerateFiles(Root, $"*{Extension}").Order(StringComparer.Ordinal)
            .Select(path => Uri.UnescapeDataString(Path.GetFileNameWithoutExtension(path))),
    ];

    /// <summary>The text depends only on the id, since two branches may record the same fix.</summary>
    public void Add(string id)
    {
        Directory.CreateDirectory(Root);
        File.WriteAllText(Locate(id), $"{id} is fixed. To accept it as a known bug again, delete this file.\n");
    }
}
