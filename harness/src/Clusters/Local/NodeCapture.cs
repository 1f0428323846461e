using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>Captures a node's folder by copying it to <c>LABEL/NODE</c> under the capture root.</summary>
internal sealed class NodeCapture(string root)
{
    /// <param name="label">Unique in the run, and a plain folder name.</param>
    /// <param name="pid">Its process if it runs: files it has deleted but holds open are copied, too.</param>
    /// <param name="cancellationToken">Removes what is copied so far.</param>
    public async Task<DiskImage> TakeAsync(string node, string label, string folder, int? pid, CancellationToken cancellationToken)
    {
        if (label.Length == 0 || label is "." or ".." || label.Contains('/'))
            throw new ArgumentException($"'{label}' is not a valid capture label", nameof(label));
        var copy = Path.Combine(root, label, node);
        if (Directory.Exists(copy))
            throw new InvalidOperationException($"{node} already has a capture named '{label}'");
        await CaptureFolder.FillAsync(copy, () => CopyAllAsync(folder, copy, pid, cancellationToken));
        return FolderImage.Read(node, label, copy);
    }

    public LogFile OpenTrialLog(string node) => TrialLog.Open(root, node);

    public void Discard(string node, string label) => CaptureFolder.Remove(Path.Combine(root, label, node));

    public static async Task CopyAllAsync(string folder, string copy, int? pid, CancellationToken cancellationToken)
    {
        // Deleted files first: they are gone for good once the process closes them.
        foreach (var (handle, name) in pid is { } process ? DeletedFiles.Of(process) : [])
            await CopyAsync(handle, Path.Combine(copy, DeletedName(folder, name, handle)), cancellationToken);
        foreach (var file in Walk(folder))
            await CopyAsync(file, Path.Combine(copy, Path.GetRelativePath(folder, file)), cancellationToken);
    }

    /// <summary>
    /// Returns the capture path of a deleted file. The path keeps the original folder, which identifies the file's
    /// kind, and adds the descriptor for uniqueness.
    /// </summary>
    private static string DeletedName(string folder, string name, string handle)
    {
        var relative = Path.GetRelativePath(folder, name);
        var inside = !relative.StartsWith("..", StringComparison.Ordinal);
        return $"{(inside ? relative : Path.Combine("elsewhere", Path.GetFileName(name)))} (deleted, fd {Path.GetFileName(handle)})";
    }

    private static IEnumerable<string> Walk(string folder) =>
        Directory.EnumerateFiles(folder, "*", new EnumerationOptions
        {
            RecurseSubdirectories = true,
            IgnoreInaccessible = false,
            AttributesToSkip = FileAttributes.ReparsePoint,
        });

    private static async Task CopyAsync(string source, string target, CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(target)!);
        try
        {
            await SparseCopy.CopyAsync(source, target, cancellationToken);
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            // Removed by the node since it was listed.
        }
    }
}
