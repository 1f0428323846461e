using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Creates git-ignored folders for output that belongs to no run.</summary>
internal static class OutputFolder
{
    /// <summary>Makes a folder that git ignores, and returns its path. One that exists is left as it is.</summary>
    public static string Create(string path)
    {
        if (!Directory.Exists(path))
            File.WriteAllText(Path.Combine(Directory.CreateDirectory(path).FullName, ".gitignore"), "*\n");
        return path;
    }

    /// <summary>Creates the <c>--output</c> folder, reporting failure as bad input.</summary>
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
