using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>The paths of a repository whose change needs a pull request's tests.</summary>
/// <param name="pathspecs">Git pathspecs, relative to the project; none stands for all but Markdown.</param>
internal sealed class WatchedPaths(ProjectFile? project, string[] pathspecs)
{
    private readonly string _folder = project?.Folder ?? ".";

    /// <summary>Lists the pathspecs that a typing mistake or a renamed folder has left without a file.</summary>
    /// <exception cref="BadInputException">They match no file, so no change would ever be tested.</exception>
    public async Task<List<string>> ListUnmatchedAsync(CancellationToken stop)
    {
        var unmatched = new List<string>();
        foreach (var path in pathspecs.Where(path => path is not [':', ..]))
        {
            if (await AskGitAsync(["ls-files", "--", path], stop) is [])
                unmatched.Add(path);
        }

        return pathspecs is [] || await AskGitAsync(["ls-files", "--", .. pathspecs], stop) is not []
            ? unmatched
            : throw new BadInputException("--pull-request-paths matches no tracked file: correct it, or remove it.");
    }

    /// <summary>Lists the watched files that differ from the merge base. A renamed one has both names.</summary>
    public async Task<IEnumerable<string>> ListChangedAsync(string revision, CancellationToken stop)
    {
        string[] diff = ["diff", "--name-only", "--no-renames", "--merge-base", "--end-of-options", revision, "--"];
        var code = await AskGitAsync([.. diff, .. pathspecs is [] ? [":/", ":/!*.md"] : pathspecs], stop);

        // These are asked for apart, so that a change cannot exclude the files that decide how it is tested.
        var setup = await AskGitAsync([.. diff, $":/{WorkflowTemplate.PathOf("*")}", .. ListOwn()], stop);
        return code.Union(setup, StringComparer.Ordinal);
    }

    /// <summary>Lists the project file, and its tests, lists and approvals that are in the repository.</summary>
    private IEnumerable<string> ListOwn()
    {
        if (project is null || ProjectFile.FindRepository(project.Folder) is not { } root)
            return [];
        return project.Entries.Where(entry => entry.Key.Value is ProjectValue.Path or ProjectValue.Paths)
            .Where(entry => entry.Key.Name is not ("store" or "node-binary" or "admin-binary"))
            .SelectMany(entry => entry.Values).Append(project.FullName)
            .Where(path => path.StartsWith(root + Path.DirectorySeparatorChar, StringComparison.Ordinal))
            .Select(path => $":(top,literal){Path.GetRelativePath(root, path)}");
    }

    private async Task<List<string>> AskGitAsync(string[] arguments, CancellationToken stop)
    {
        var lines = new List<string>();
        var git = new ExternalTool("git", _folder, "install it");
        return await git.RunAsync(["-c", "core.quotePath=false", .. arguments], lines.Add, stop) is { } failure
            ? throw new BadInputException($"git {arguments[0]} failed ({failure.Split('\n')[0]}): check the base and "
                + "the paths, and run it in the node's checkout, with its history.")
            : lines;
    }
}
