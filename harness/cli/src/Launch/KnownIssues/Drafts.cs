using System.Text.Json.Nodes;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>Reads existing known-issue lists and appends drafted entries to a user's file.</summary>
internal static class Drafts
{
    /// <summary>Merges the shipped list, the named or default lists, and the target file. Later entries win.</summary>
    /// <exception cref="BadInputException">A list cannot be read.</exception>
    public static List<KnownIssue> ReadLists(string[] named, string? target)
    {
        try
        {
            var found = new[] { named.Length == 0 ? KnownIssueFile.Name : null, target }.OfType<string>()
                .Where(path => File.Exists(path) && new FileInfo(path).Length > 0)
                .Where(path => !File.ReadLines(path).All(string.IsNullOrWhiteSpace));
            return
            [
                .. KnownIssueFile.ReadAll([KnownIssueFile.Shipped, .. KnownIssueLists.RemoveNone(named), .. found])
                    .SelectMany(list => list)
                    .GroupBy(issue => issue.Id, (_, versions) => versions.Last(), StringComparer.Ordinal),
            ];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"cannot read the known issues: {exception.Message} Name another file.", exception);
        }
    }

    /// <summary>
    /// Appends the entries that the file lacks and returns their ids. Their reproductions are copied beside it.
    /// </summary>
    /// <param name="export">Converts the plan at a path to the text of a scenario file.</param>
    /// <exception cref="BadInputException">The file is inaccessible and was left unchanged.</exception>
    public static IReadOnlyList<string> AddTo(
        string path, IReadOnlyList<JsonObject> entries, Func<string, string> export)
    {
        if (path == KnownIssueFile.Shipped)
            throw new BadInputException($"the list '{path}' is built in: give --add-to a file, and use both lists.");
        try
        {
            var files = new List<(string Id, string Source, string Name)>();
            foreach (var entry in entries)
            {
                if (entry["reproduction"]?["run"] is not { } run)
                    continue;
                var name = !RequestFile.IsPath($"{run}")
                    ? $"plans/{entry["id"]}.json"
                    : $"{CauseRequests.Folder}/{Path.GetFileName($"{run}")}";
                files.Add(($"{entry["id"]}", $"{run}", name));
                run.ReplaceWith(name);
            }

            var (text, added) = KnownIssueAppender.Append(path, entries);
            if (added.Count == 0)
                return added;
            Replace(new FileInfo(path), text);
            var root = Path.GetDirectoryName(Path.GetFullPath(path))!;
            foreach (var (_, source, name) in files.Where(file => added.Contains(file.Id, StringComparer.Ordinal)))
            {
                var copy = new FileInfo(Path.Combine(root, name));
                copy.Directory!.Create();
                File.WriteAllText(copy.FullName, RequestFile.IsPath(name) ? File.ReadAllText(source) : export(source));
            }

            return added;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"cannot add to {path}: {exception.Message} Name another file.", exception);
        }
    }

    /// <summary>
    /// Replaces a file's text atomically, so a full disk loses no entries. Preserves symbolic links and the file mode.
    /// </summary>
    private static void Replace(FileInfo file, string text)
    {
        var path = (file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true)!).FullName;
        if (new FileInfo(path) is { Exists: false } or { Length: 0 })
        {
            File.WriteAllText(path, text);
            return;
        }

        var copy = $"{path}.{Path.GetRandomFileName()}";
        try
        {
            File.Copy(path, copy);
            File.WriteAllText(copy, text);
            File.Move(copy, path, overwrite: true);
        }
        finally
        {
            File.Delete(copy);
        }
    }
}
