using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The edits of a node's files that lives know. Each returns null if its words name none.</summary>
internal static class FileEdits
{
    public const string KekPath = $"{Folder}/other-kek";

    /// <summary>A limit of file sizes that only an oversized sidecar exceeds in a life.</summary>
    public const int SmallFileSize = 1 << 20;

    private const string Folder = "encryption", SidecarPath = $"{Folder}/{DataPaths.Sidecar}";
    private const string Temporary = $"{SidecarPath}.tmp";
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Deletes parts of the disk, or puts them back from the step that the life names.</summary>
    public static DiskEdit Replace(ImmutableArray<string> parts)
    {
        var edit = new DiskEdit((state, _) => state) { Parts = parts };
        return edit with { Apply = Apply };

        LifeState Apply(LifeState state, Life life)
        {
            var then = state.At(life.From ?? -1);
            var damaged = state.WithSubject(edit.PutBack(state.Subject, life.From is null ? null : then.Subject));

            // A lone node has no other copy of the later writes. Without its sidecar too, it has no trace of them.
            return life.IsPair || !parts.Contains("store") || !parts.Contains("log") ? damaged : damaged with
            {
                Audit = parts.Contains("sidecar") ? then.Audit : state.Audit with { Written = then.Audit.Written },
            };
        }
    }

    /// <param name="isCopy">Whether the result is a temporary copy beside the unchanged sidecar.</param>
    public static DiskEdit Rewrite(Func<byte[], byte[]> change, bool isCopy = false) =>
        new((state, _) => state.WithSubject(RewriteSidecar(state.Subject, change, isCopy)))
        {
            Path = isCopy ? Temporary : SidecarPath,
        };

    private static DiskImage RewriteSidecar(DiskImage image, Func<byte[], byte[]> change, bool isCopy = false)
    {
        if (SidecarFile.Of(image) is not { } file || DecodedDisk.ReadSidecar(image) is null)
            return image;
        var changed = DiskFile.Of(isCopy ? $"{file.Path}.tmp" : file.Path, change(file.ReadContent().ToArray()));
        var mode = isCopy ? file.Mode | UnixFileMode.GroupRead | UnixFileMode.OtherRead : file.Mode;
        var others = image.Files.RemoveAll(one => one.Path == changed.Path);
        return image with { Files = others.Add(changed with { Mode = mode }) };
    }

    public static LifeState PutSidecar(LifeState state, byte[] content) =>
        Put(state, SidecarPath, Bytes(SidecarPath, content));

    /// <summary>Parses <c>sidecar HOW</c>. A folder that is not empty blocks root too, which a mode does not.</summary>
    public static DiskEdit? ParseSidecar(string how) => how switch
    {
        "missing" => Place(SidecarPath),
        "torn" => Place(SidecarPath, Text(SidecarPath, "{\"ver")),
        "future" => Place(SidecarPath, Text(SidecarPath, """{"version":99}""")),
        "blank" => Place(SidecarPath, Text(SidecarPath, """{"version":2}""")),
        "loop" => Place(SidecarPath, Loop(SidecarPath)),
        "folder" => Place(SidecarPath, Text($"{SidecarPath}/x", "")),
        "blocked" => Place(Temporary, Text($"{Temporary}/x", "")),
        "stale-tmp" =>
            Place(Temporary, Text(Temporary, new string('x', 9000)) with { Mode = (UnixFileMode)0b110_110_110 }),
        "oversized" => Rewrite(bytes => SidecarEdits.Apply(bytes, file =>
            SidecarEdits.FindActive(file, SidecarEdits.Storage)?["created"] = new string('x', SmallFileSize))),

        // The sidecar's own folder may be a mount point, so a start gets another path.
        "no-folder" => Place(Folder) with { Apply = (state, life) => life.IsStopped ? Move(state) : Clear(state) },
        "file-as-folder" => new((state, _) => Move(Put(state, $"{Folder}/other", Text($"{Folder}/other", "")))),
        _ => null,
    };

    /// <summary>Parses <c>set PATH VALUE</c>. The value is JSON, a number to add, <c>KEY</c> or <c>WRONG</c>.</summary>
    public static DiskEdit? ParseField(string path, string text)
    {
        var (names, value) = (path.Split('.'), text == "WRONG" ? $"\"{new string('A', 80)}\"" : text);
        var isNumber = long.TryParse(text, CultureInfo.InvariantCulture, out var number);
        if (!isNumber && value is not ("KEY" or "true" or "false") && (value is not ['"', .. var inner, '"']
            || inner.AsSpan().ContainsAny('"', '\\')))
            return null;
        return new((state, _) => state.WithSubject(RewriteSidecar(state.Subject, old => SidecarEdits.Apply(old, file =>
        {
            var found = names[..^1].Aggregate((JsonNode?)file, (node, name) => (node as JsonObject)?[name]);
            if (found is JsonObject parent)
                parent[names[^1]] = Evaluate(state, parent[names[^1]]);
        }))))
        {
            Path = SidecarPath,
        };

        JsonNode? Evaluate(LifeState state, JsonNode? old) => value switch
        {
            "KEY" => CreateKeyEntry(state.FindKey(7), SidecarEdits.Storage),
            ['+' or '-', ..] => number + (long.TryParse($"{old}", CultureInfo.InvariantCulture, out var was) ? was : 0),
            _ => isNumber ? number : JsonNode.Parse(value),
        };
    }

    public static JsonObject CreateKeyEntry(ReadOnlyMemory<byte> wrapped, string purpose) => new()
    {
        ["purpose"] = purpose,
        ["wrapped"] = Convert.ToBase64String(wrapped.Span),
        ["created"] = "2020-01-01T00:00:00Z",
        ["local_epoch"] = 0,
    };

    /// <summary>Parses <c>kek HOW</c>, after which the node is started with a substitute for its KEK file.</summary>
    public static DiskEdit? ParseKek(string[] words) => words switch
    {
        ["missing"] => Substitute(_ => []),
        ["folder"] => Substitute(_ => [Text($"{KekPath}/x", "")]),
        ["pipe"] => Substitute(_ => [Text(KekPath, "") with { IsPipe = true }]),
        ["link"] => Substitute(kek =>
            [Text(KekPath, "") with { LinkTarget = "other-kek-real" }, Bytes($"{KekPath}-real", kek)]),
        ["size", var text] when byte.TryParse(text, out var size) =>
            Substitute(kek => [Bytes(KekPath, [.. kek.Concat(Enumerable.Repeat((byte)'\n', size)).Take(size)])]),
        ["mode", [>= '0' and <= '7', >= '0' and <= '7', >= '0' and <= '7'] mode] =>
            Substitute(kek => [Bytes(KekPath, kek) with { Mode = (UnixFileMode)Convert.ToInt32(mode, 8) }]),
        ["edges", var text] when byte.TryParse(text, out var edges) =>
            Substitute(kek => [Bytes(KekPath, kek)], LifeKeys.Derive("another KEK", edges)),
        _ => null,
    };

    /// <summary>Parses <c>spoil peers|store|snapshot garbage|loop|missing</c>.</summary>
    public static DiskEdit? ParseSpoil(string part, string how)
    {
        var ending = part switch
        {
            "peers" => DataPaths.Peers,
            "store" => $"/{DataPaths.Store}",
            "snapshot" => DataPaths.SnapshotExtension,
            _ => null,
        };
        return ending is null || how is not ("garbage" or "loop" or "missing") ? null : new(Spoil) { Ending = ending };

        LifeState Spoil(LifeState state, Life life)
        {
            var paths = state.Subject.Files.Select(file => $"{file.Path}/")
                .Where(path => path.Contains($"{ending}/", StringComparison.Ordinal))
                .Select(path => path[..(path.IndexOf($"{ending}/", StringComparison.Ordinal) + ending.Length)])
                .ToList();
            return paths is [] ? state with { Lacks = $"a file *{ending}" } : paths.Aggregate(state, (done, path) =>
                Put(done, path, how == "missing" ? [] : [how == "loop" ? Loop(path) : Text(path, new('x', 63))]));
        }
    }

    private static DiskEdit Substitute(Func<byte[], DiskFile[]> create, byte[]? other = null) => new((old, _) => old with
    {
        Lacks = old.Keys.CreateByService is null ? old.Lacks : "a KEK file",
        KekFiles = [.. create(other ?? old.Keys.Kek.ToArray())],
        Assignment = $"{Flags.KekFile}={StartChange.KeysFolder}/other-kek",
        Keys = other is null ? old.Keys : old.Keys with { Kek = other },
        Audit = other is null ? old.Audit : old.Audit with { Keks = old.Audit.Keks.SetItem(0, other) },
    });

    private static LifeState Move(LifeState state) =>
        state with { Assignment = $"{Flags.SidecarPath}={StartChange.KeysFolder}/other/{DataPaths.Sidecar}" };

    private static LifeState Clear(LifeState state) => Put(state, Folder);

    private static DiskEdit Place(string path, params DiskFile[] files) =>
        new((state, _) => Put(state, path, files)) { Path = path };

    private static LifeState Put(LifeState state, string path, params DiskFile[] files) => state.WithSubject(
        new DiskEdit((same, _) => same) { Path = path }
            .PutBack(state.Subject, state.Subject with { Files = [.. files] }));

    private static DiskFile Loop(string path) => Text(path, "") with { LinkTarget = Path.GetFileName(path) };

    private static DiskFile Text(string path, string text) => Bytes(path, Encoding.UTF8.GetBytes(text));

    private static DiskFile Bytes(string path, byte[] bytes) => DiskFile.Of(path, bytes) with { Mode = OwnerOnly };
}
