using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>
/// Names the request file that shows a cause. It has the same place in the folder of a run, a campaign or a merge.
/// </summary>
internal static class CauseRequests
{
    public const string Folder = "wrong-answers";

    public static string NameFile(Cause cause) => $"{KnownIssueDraft.NameEntry(cause)}.txt";

    public static string Locate(string root, Cause cause) => Path.Combine(root, Folder, NameFile(cause));

    /// <summary>Copies such a file to its place below another folder, and returns the copy's path.</summary>
    public static string Copy(string path, string root)
    {
        var copy = Path.Combine(Directory.CreateDirectory(Path.Combine(root, Folder)).FullName, Path.GetFileName(path));
        if (copy != Path.GetFullPath(path))
            File.Copy(path, copy, overwrite: true);
        return copy;
    }
}
