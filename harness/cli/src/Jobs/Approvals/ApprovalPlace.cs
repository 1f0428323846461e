using System.Text;
using System.Text.Unicode;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Jobs.Approvals;

/// <summary>Where approvals are kept: in a folder with a file for each change, or in a single list.</summary>
/// <param name="Folder">The folder, which need not exist yet; null if the list is to stay a list.</param>
/// <param name="List">The list, which need not exist. Beside a folder it counts until <c>approve</c> moves it.</param>
internal sealed record ApprovalPlace(string? Folder, string List)
{
    public const string Extension = ".txt";

    private const int MaxLength = 1 << 20;

    /// <param name="isOfProject">
    /// Whether the project file names the path. Its list moves to a folder, unless it is a link to another file.
    /// </param>
    public static ApprovalPlace Find(string path, bool isOfProject)
    {
        var name = Path.TrimEndingDirectorySeparator(path);
        var folder = Path.HasExtension(name) ? Path.ChangeExtension(name, extension: null) : $"{name}.d";
        if (Directory.Exists(name) || (!File.Exists(name) && (name != path || !Path.HasExtension(name))))
            return new(name, name + Extension);
        var moves = isOfProject
            ? new FileInfo(name).LinkTarget is null
            : !File.Exists(name) && Directory.Exists(folder);
        return new(moves && Path.GetFileName(folder) is not "" ? folder : null, name);
    }

    public bool Exists => Directory.Exists(Folder) || File.Exists(List);

    /// <summary>Reads a text file. A line that is not UTF-8 is taken for Latin-1, so that no byte is lost.</summary>
    public static List<(string Text, byte[] Bytes)> ReadLines(string path)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        var buffer = new byte[(file.CanSeek && file.Length > 0 ? Math.Min(file.Length, MaxLength) : MaxLength) + 1];
        var bytes = buffer[..file.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false)];
        if (bytes.Length > MaxLength)
            throw new BadInputException($"{path} is larger than 1 MiB: shorten it.");
        bytes = bytes switch
        {
            [0xEF, 0xBB, 0xBF, .. var rest] => rest,
            [0xFF, 0xFE, .. var rest] => Encoding.Convert(Encoding.Unicode, Encoding.UTF8, rest),
            [0xFE, 0xFF, .. var rest] => Encoding.Convert(Encoding.BigEndianUnicode, Encoding.UTF8, rest),
            _ => bytes,
        };
        return
        [
            .. Encoding.Latin1.GetString(bytes).Split(["\r\n", "\n", "\r"], StringSplitOptions.None)
                .Select(Encoding.Latin1.GetBytes)
                .Select(line => ((Utf8.IsValid(line) ? Encoding.UTF8 : Encoding.Latin1).GetString(line), line)),
        ];
    }

    /// <exception cref="BadInputException">A file cannot be read.</exception>
    public ApprovedChanges Read()
    {
        try
        {
            var changes = (Directory.Exists(Folder) ? Directory.GetFiles(Folder, $"*{Extension}") : [])
                .Where(path => Path.GetFileName(path) is not ['.', ..]).Order(StringComparer.Ordinal)
                .Select(path => ApprovalFile.ParseChange(path, ReadText(path)));
            ApprovalFile[] list =
                File.Exists(UserFile.Resolve(List)) ? [ApprovalFile.ParseList(List, ReadText(List))] : [];
            return new(Folder is null ? List : $"{Folder}/", [.. changes, .. list])
            {
                CanRun = line => line.Protocol is not null || Life.TryParse(line.Example) is not null,
            };
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"the approved changes cannot be read: {error.Message} Correct that.", error);
        }

        static string ReadText(string path) => string.Join('\n', ReadLines(path).Select(line => line.Text));
    }

    /// <summary>Waits until no other <c>approve</c> works on this place, and removes a killed one's draft.</summary>
    /// <exception cref="BadInputException">Another command holds the lock for minutes.</exception>
    public async Task<IDisposable> LockAsync(TimeProvider time, CancellationToken stop)
    {
        // The folder above stays the same when a list moves, and a lock on a folder leaves no file behind.
        var above = new FileInfo(UserFile.Resolve(Folder ?? List)).Directory!;
        while (!above.Exists)
            above = above.Parent!;
        for (var began = time.GetTimestamp(); time.GetElapsedTime(began) < TimeSpan.FromMinutes(5);)
        {
            if (RunLock.TryExclusive(new RunFolder(above.FullName)) is { } held)
                return held;
            await Task.Delay(TimeSpan.FromMilliseconds(100), time, stop);
        }

        throw new BadInputException($"another command has locked {above.FullName}: repeat this one when it has ended.");
    }

    /// <summary>Replaces the list. Its line ends stay, and so do the bytes of each line that is still there.</summary>
    public void WriteList(string text)
    {
        var exists = File.Exists(UserFile.Resolve(List));
        var old = (exists ? ReadLines(List) : []).DistinctBy(line => line.Text, StringComparer.Ordinal)
            .ToDictionary(line => line.Text, line => line.Bytes, StringComparer.Ordinal);
        var bytes = exists ? File.ReadAllBytes(List) : [];
        byte[] end = bytes.Contains((byte)'\r') ? [.. "\r\n"u8] : [.. "\n"u8];
        var lines = text.Split('\n').SkipLast(1)
            .SelectMany(line => (old.GetValueOrDefault(line) ?? Encoding.UTF8.GetBytes(line)).Concat(end));
        UserFile.Write(List, [.. lines]);
    }
}
