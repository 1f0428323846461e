using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>
/// The cleartext output of <c>elastickv-snapshot-decode</c>, with one folder per protocol. It is recognized by layout,
/// because a failed run leaves no manifest or checksums.
/// </summary>
/// <param name="Root">Its folder, with a final slash; empty at the top of the image.</param>
/// <param name="Files">Its files, by their paths below the root.</param>
internal sealed partial record LogicalDump(string Root, IReadOnlyDictionary<string, DiskFile> Files)
{
    private const string Checksums = "CHECKSUMS";

    /// <summary>The root folder for display, with <c>./</c> for the top level.</summary>
    public string Folder => Root.Length == 0 ? "./" : Root;

    [GeneratedRegex(
        @"(?<=^|/)(redis/db_\d+/|dynamodb/[^/]+/(_schema\.json$|items/)"
            + @"|s3/[^/]+/(_bucket|.+\.elastickv-meta)\.json$|sqs/[^/]+/(_queue\.json|messages\.jsonl)$)",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Layout { get; }

    /// <summary>Returns the root folder of the dump that contains the file, judging by its path, or null.</summary>
    public static string? RootOf(DiskFile file) =>
        Layout.Match(file.Path) is { Success: true } match ? file.Path[..match.Index] : null;

    public static IEnumerable<LogicalDump> FindAll(DiskImage image) =>
        image.Files.Select(RootOf).OfType<string>().Distinct(StringComparer.Ordinal).Select(root => new LogicalDump(
            root,
            image.Files.Where(file => IsMember(root, file))
                .DistinctBy(file => file.Path, StringComparer.Ordinal)
                .ToDictionary(file => file.Path[root.Length..], StringComparer.Ordinal)));

    /// <summary>Returns the files listed in <c>CHECKSUMS</c> that are missing or fail verification.</summary>
    /// <exception cref="IOException">A file cannot be read.</exception>
    /// <exception cref="InvalidDataException">The list is malformed.</exception>
    public IEnumerable<string> FindDamagedFiles()
    {
        if (!Files.TryGetValue(Checksums, out var list))
            yield break;
        using var lines = new StreamReader(list.Open());
        while (lines.ReadLine() is { } line)
        {
            if (line.Split("  ", 2) is not [var digest, var name])
                throw new InvalidDataException($"{Checksums} is not in the format of sha256sum");
            using var content = Files.GetValueOrDefault(name)?.Open();
            if (content is null || Convert.ToHexStringLower(SHA256.HashData(content)) != digest)
                yield return Root + name;
        }
    }

    private static bool IsMember(string root, DiskFile file) => file.Path.StartsWith(root, StringComparison.Ordinal)
        && file.Path[root.Length..].Split('/', 2)
            is [Checksums or "MANIFEST.json"] or ["redis" or "dynamodb" or "s3" or "sqs", _];
}
