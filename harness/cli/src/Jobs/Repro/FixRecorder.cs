using System.Text;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Marks bugs as fixed in the project file.</summary>
internal static class FixRecorder
{
    /// <summary>Adds the ids to the project's <c>drop-known</c> key and returns the lines to print.</summary>
    /// <exception cref="BadInputException">There is no project, or its lists lack an id.</exception>
    public static List<string> Record(ProjectFile? project, string[] typed)
    {
        if (project is null)
            throw new BadInputException($"--fixed needs a {ProjectFile.Name}: run init, or name one with --project.");
        var lists = ReadKey(project, "known-issues") is [_, ..] named
            ? KnownIssueLists.RemoveNone(named)
            : Array.FindAll([KnownIssueFile.Name], File.Exists);
        if (lists.Length == 0)
            throw new BadInputException($"{project.FullName} names no list of bugs: add \"known-issues\" to it.");
        var listed = KnownIssueLists.Combine(lists);
        var issues = KnownIssueLists.SplitIds(typed)
            .Select(id => IssueLookup.Find(id, listed) ?? throw IssueLookup.Refuse(id, listed))
            .ToList();
        if (issues.Count == 0)
            throw new BadInputException("--fixed has no id: name one, such as U-06.");
        var recorded = KnownIssueLists.SplitIds(ReadKey(project, ProjectKey.DropKnown))
            .Concat(issues.Where(issue => issue.IsFixed).Select(issue => issue.Id));
        var added = issues.Select(issue => issue.Id).Except(recorded, StringComparer.Ordinal).ToList();
        var name = Path.GetRelativePath(".", project.FullName);
        var isChanged = Write(project.FullName, added);
        if (added.Count == 0)
        {
            return isChanged
                ? [$"Resolved the conflict in {name}, with the fixes of both branches. Commit that file."]
                : [$"Already marked as fixed: {string.Join(", ", issues.Select(issue => issue.Id))}."];
        }

        return
        [
            $"Marked {string.Join(", ", added)} as fixed in {name}. Commit that file with your fix.",
            .. from issue in issues
               where issue is { IsBug: true, ReproducedBy: null }
               select $"Warning: {issue.Id} has no reproduction, so no campaign aims at its return.",
        ];
    }

    private static string[] ReadKey(ProjectFile project, string key) =>
        [.. project.Entries.Where(entry => entry.Key.Name == key).SelectMany(entry => entry.Values)];

    /// <summary>Returns whether the file has changed.</summary>
    private static bool Write(string path, List<string> ids)
    {
        try
        {
            path = File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path;
            var before = ConfigFile.ReadText(path);
            var text = ProjectConflict.Resolve(before);
            text = ids is [] ? text : ProjectEditor.Append(text, ProjectKey.DropKnown, ids);
            if (text == before)
                return false;
            AtomicFile.Write(path, stream =>
            {
                if (!OperatingSystem.IsWindows() && stream is FileStream draft)
                    File.SetUnixFileMode(draft.SafeFileHandle, File.GetUnixFileMode(path));
                stream.Write(Encoding.UTF8.GetBytes(text));
            });
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new BadInputException(
                $"cannot write {path}: {failure.Message} Add the ids to its \"drop-known\" yourself.", failure);
        }
    }
}
