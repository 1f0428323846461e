using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Projects;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Marks bugs as fixed for a project.</summary>
internal static class FixRecorder
{
    /// <summary>Adds the ids to the project's <see cref="FixedBugFolder"/> and returns the lines to print.</summary>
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
        if (added.Count == 0)
            return [$"{CampaignHeadline.List("Already marked as fixed", issues.ConvertAll(issue => issue.Id))}."];
        Write(new(project.Folder), added);
        return
        [
            .. from issue in issues
               where issue is { IsBug: true, ReproducedBy: null }
               select $"Warning: {issue.Id} has no reproduction, so no campaign aims at its return.",
            $"{CampaignHeadline.List("Marked as fixed", added)}. Commit {FixedBugFolder.Name}/ with your fix.",
        ];
    }

    private static string[] ReadKey(ProjectFile project, string key) =>
        [.. project.Entries.Where(entry => entry.Key.Name == key).SelectMany(entry => entry.Values)];

    private static void Write(FixedBugFolder folder, List<string> ids)
    {
        try
        {
            ids.ForEach(folder.Add);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new BadInputException(
                $"cannot write {folder.Root}: {failure.Message} Add the ids to \"drop-known\" yourself.", failure);
        }
    }
}
