using System.Text;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Approvals;

/// <summary>Brings a folder of approvals up to date with a comparison, whose changes get one file.</summary>
/// <remarks>
/// Files are only added and removed, never edited, and a file's name is a digest of its lines. So branches that approve
/// different changes, or remove or move the same ones, merge without a conflict.
/// </remarks>
internal sealed class ApprovalFolder(string folder, ApprovedChanges approved, TwinReport report)
{
    private const string ListHeader = "Intended changes, one on each line. elastickv-jepsen approve writes them.";

    /// <summary>Git takes a new file for a removed one if half of it is the same. This leaves a margin.</summary>
    private const double MaxSimilarity = 0.45;

    private readonly List<string> _done = [];

    /// <summary>The text of each new file, by its path.</summary>
    private readonly Dictionary<string, string> _written = new(StringComparer.Ordinal);

    /// <summary>Returns a line about each file that it writes or removes. A kill loses no approval.</summary>
    /// <param name="added">The lines to write.</param>
    /// <param name="moved">Is called when a list's lines are in the folder, before the list is removed.</param>
    public List<string> Update(List<ApprovalLine> added, Action moved)
    {
        UserFile.RemoveDraft(folder);
        var files = approved.Files
            .Where(file => !file.IsList && file.Rows.Any(row => row.Line is not null || row.Problem is not null))
            .ToList();
        var replaced = new List<ApprovalFile>();
        if (added is not [])
        {
            // The base has not changed since a file with the same example was written, so that file is this branch's.
            var earlier = files.FindAll(file => file.Lines.Any(line => added.Exists(line.HasSameExample))
                && file.Lines.All(line => IsExpired(line) || added.Exists(wider => Includes(wider, line))));
            var text = new ApprovalText(
                [.. added.OrderBy(line => (line.Option is null, line.Direction))],
                [.. report.Differences.Where(one => one.Line is not null)]);
            var path = Write(text with { Reason = [.. earlier.SelectMany(ApprovalText.ReadReason)] }, earlier);
            replaced.AddRange(earlier.Where(file => file.Path != path));
            files.RemoveAll(earlier.Contains);
        }

        foreach (var list in approved.Files.Where(file => file.IsList))
            Move(list, moved);
        replaced.ForEach(file => Remove(file, "replaced"));
        var isGone = files.Where(file => !_written.ContainsKey(file.Path)).ToLookup(file => file.Lines.All(IsExpired));
        List<string> staying = [.. _written.Values, .. isGone[false].Select(Join)];
        foreach (var file in isGone[true])
        {
            // Two branches that seem to rename one file conflict.
            if (staying.Exists(text => Compare(Join(file), text) > MaxSimilarity))
                _done.Add($"= {Show(file.Path)}: expired, but kept, since git would take a similar file for it");
            else
                Remove(file, file.Lines.Any() ? "its example no longer shows that change" : "it approves nothing");
        }

        return _done;
    }

    private static string Show(string path) => Path.GetRelativePath(".", path);

    private static string Join(ApprovalFile file) => string.Join('\n', file.Rows.Select(row => row.Text));

    private static bool Includes(ApprovalLine wider, ApprovalLine line) =>
        line.Items.All(item => wider.Names(line.Direction, line.Subject, item));

    /// <summary>Estimates the share of equal bytes as git does: by lines, cut after 64 bytes.</summary>
    private static double Compare(string one, string other)
    {
        var (pieces, equal) = (Cut(other), 0);
        foreach (var piece in Cut(one))
            equal += pieces.Remove(piece) ? piece.Length : 0;
        return equal / (double)Math.Max(one.Length, other.Length);

        static List<string> Cut(string text) =>
            [.. text.Split('\n').SelectMany(line => $"{line}\n".Chunk(64)).Select(piece => new string(piece))];
    }

    private bool IsExpired(ApprovalLine line) => ApprovedChanges.HasExpired(line, report);

    /// <summary>
    /// Gives each line of a list a file, with the comments above and behind it as its reason. That file depends on the
    /// list alone, so every branch writes the same.
    /// </summary>
    private void Move(ApprovalFile list, Action moved)
    {
        var (comments, changes) = (new List<string>(), new List<ApprovalText>());
        foreach (var row in list.Rows.Where(row => row.Problem is null))
        {
            comments.Add(row.Line is null ? row.Text.Trim().TrimStart('#').Trim() : ApprovalLine.ReadComment(row.Text));
            comments.RemoveAll(text => text is "" or ListHeader);
            if (row.Line is null)
                continue;
            changes.Add(new([row.Line], []) { Reason = comments });
            comments = [];
        }

        foreach (var same in changes.GroupBy(change => change.FileName, StringComparer.Ordinal))
        {
            if (IsExpired(same.First().Lines[0]))
                _done.Add($"- {same.First().Lines[0]}");
            else
                Write(same.First() with { Reason = [.. same.SelectMany(change => change.Reason)] }, replaces: []);
        }

        if (string.Concat(comments.Select(text => $"# {text}\n")) is not "" and var rest)
            Write($"comments-{ApprovalLine.Hash(rest)[..8]}{ApprovalPlace.Extension}", rest, "the last comments");
        moved();
        Remove(list, $"moved to {Show(folder)}");
    }

    private string Write(ApprovalText change, List<ApprovalFile> replaces)
    {
        var path = Path.Combine(folder, change.FileName);

        // A file of this name has these lines, and may have a reason.
        var isThere = approved.Files.Except(replaces).Any(file => file.Path == path && file.Lines.Any());
        return isThere ? path : Write(change.FileName, $"{change}", change.Titles);
    }

    private string Write(string name, string text, params IEnumerable<string> titles)
    {
        var path = Path.Combine(folder, name);
        Directory.CreateDirectory(UserFile.Resolve(folder));
        UserFile.Write(path, Encoding.UTF8.GetBytes(text));
        _written[path] = text;
        _done.Add($"+ {Show(path)}: {titles.First()}");
        _done.AddRange(titles.Skip(1).Select(title => $"  {title}"));
        return path;
    }

    private void Remove(ApprovalFile file, string reason)
    {
        File.Delete(file.Path);
        _done.Add($"- {Show(file.Path)}: {reason}");
    }
}
