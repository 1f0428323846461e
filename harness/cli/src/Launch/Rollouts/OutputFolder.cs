using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Folders for what the suite writes outside a run.</summary>
internal static class OutputFolder
{
    /// <summary>Makes a folder that git ignores, and returns its path. One that exists is left as it is.</summary>
    public static string Create(string path)
    {
        if (!Directory.Exists(path))
            File.WriteAllText(Path.Combine(Directory.CreateDirectory(path).FullName, ".gitignore"), "*\n");
        return path;
    }

    /// <summary>The same for the value of <c>--output</c>.</summary>
    /// <exception cref="BadInputException">It cannot be created.</exception>
    public static string CreateNamed(string path)
    {
        try
        {
            return Create(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"--output {path} cannot be created: name another folder.", failure);
        }
    }
}
