using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.KnownIssues;

/// <summary>Drafts known issues for a run, and adds them to a user's file.</summary>
internal static class Drafts
{
    /// <param name="run">An invalid run.</param>
    /// <param name="verdict">Its verdict, with only the causes that are not known yet.</param>
    public static IEnumerable<JsonObject> Create(StoredRun run, RunVerdict verdict)
    {
        var scenario = run.Plan.Scenario?.Name is { } name && IssueScenarios.IsAllowed(name) ? name : null;
        var text = KnownIssueDraft.Format(verdict.Causes, scenario, run.Timeline);
        return JsonNode.Parse(text)!.AsArray().Cast<JsonObject>();
    }

    /// <summary>Returns the ids of the entries that the file did not have.</summary>
    /// <exception cref="BadInputException">The file cannot be read or written, and is as it was.</exception>
    public static IReadOnlyList<string> AddTo(string path, IReadOnlyList<JsonObject> entries)
    {
        if (path == KnownIssueFile.Shipped)
            throw new BadInputException($"the list '{path}' is built in: give --add-to a file, and use both lists.");
        try
        {
            var (text, added) = KnownIssueAppender.Append(path, entries);
            if (added.Count > 0)
                Replace(new FileInfo(path), text);
            return added;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"cannot add to {path}: {exception.Message} Name another file.", exception);
        }
    }

    /// <summary>Keeps a link and the file's mode. A full disk must not cost the entries that are there.</summary>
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
