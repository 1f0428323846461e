using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>
/// The disk captures of all nodes in chronological order. The nodes' last captures count as simultaneous, as do their
/// second-to-last, and so on.
/// </summary>
internal sealed class Captures : IDisposable
{
    private readonly DiskPaths _paths;
    private readonly List<string> _nodes = [];
    private readonly Dictionary<string, List<Capture>> _ofNode = new(StringComparer.Ordinal);

    private Captures(DiskPaths paths) => _paths = paths;

    /// <summary>The label of each node's last capture.</summary>
    public const string Last = "last";

    public ImmutableArray<(Capture Capture, DiskImage Image)> All { get; private set; } = [];

    /// <summary>The paths in the request's folder that belong to no node, and so are not searched.</summary>
    public ImmutableArray<string> LeftOut { get; private set; } = [];

    /// <exception cref="BadInputException">A path or process cannot be read, or holds nothing of a node.</exception>
    public static Captures Read(AuditRequest request, CancellationToken stop)
    {
        var captures = new Captures(new DiskPaths(request.UnpackedBytes, stop));
        try
        {
            var found = request.Folder is { } folder ? NodeFolders.Find(folder, stop) : NodeFolders.None;
            RejectDuplicates([.. found.Disks, .. request.Disks]);
            string?[] given = [request.Kek, request.Canaries, .. request.Disks.Select(disk => disk.Path)];
            captures.LeftOut = [.. found.Others.ExceptBy(
                given.OfType<string>().Select(Path.GetFullPath), Path.GetFullPath, StringComparer.Ordinal)];
            foreach (var disk in found.Disks.AddRange(request.Disks))
                captures.Add(disk.Node, captures._paths.Open("--disk", disk));
            foreach (var process in request.Processes)
                captures.AddDeleted(process);
            foreach (var sidecar in request.Sidecars)
                captures.SetSidecar(sidecar);
            captures.Arrange();
            return captures;
        }
        catch
        {
            captures.Dispose();
            throw;
        }
    }

    /// <exception cref="BadInputException">The KEK file is among the captured files.</exception>
    public void ThrowIfContainsKek(string kek)
    {
        foreach (var part in All.SelectMany(entry => entry.Capture.Parts).Where(part => part.Holds(kek)))
            throw new BadInputException(
                $"--kek {kek} is inside {part.Path}, where it would count as a leaked key: move it out first.");
    }

    public void Dispose() => _paths.Dispose();

    /// <summary>Rejects a repeated path, which would duplicate a capture or compare a node with itself.</summary>
    private static void RejectDuplicates(IEnumerable<NodePath> disks)
    {
        var seen = new Dictionary<string, NodePath>(StringComparer.Ordinal);
        foreach (var disk in disks)
        {
            var path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(disk.Path));
            if (!seen.TryAdd($"{disk.Node}={path}", disk))
                throw new BadInputException(
                    $"--disk {disk.Node}={disk.Path} is given twice: pass each capture of a node once.");
            if (Directory.Exists(path) && seen.Values.FirstOrDefault(other => other.Node != disk.Node && Path.TrimEndingDirectorySeparator(Path.GetFullPath(other.Path)) == path) is { } other
                && !HasFolderOf(path, disk) && !HasFolderOf(path, other))
            {
                throw new BadInputException(
                    $"--disk {disk.Node}={disk.Path} was already given as {other.Node}: each node needs its own disk.");
            }
        }
    }

    /// <summary>
    /// Checks for a subfolder named after the node, which lets several nodes share one <c>--disk</c> path.
    /// </summary>
    private static bool HasFolderOf(string path, NodePath disk) => Directory.Exists(Path.Combine(path, disk.RaftId));

    private void Add(string node, DiskPart part)
    {
        if (!_ofNode.TryGetValue(node, out var captures))
        {
            _nodes.Add(node);
            _ofNode[node] = captures = [];
        }

        if (captures.Count > 0 && captures[^1].CanInclude(part))
            captures[^1] = captures[^1] with { Parts = captures[^1].Parts.Add(part) };
        else
            captures.Add(new Capture(node, [part]));
    }

    private void AddDeleted(NodePath process)
    {
        if (!int.TryParse(process.Path, NumberStyles.None, CultureInfo.InvariantCulture, out var pid) || !Directory.Exists($"/proc/{pid}"))
            throw new BadInputException(
                $"--pid {process.Node}={process.Path}: there is no such process: pass the id of the node's process on "
                    + "this machine.");
        if (!_ofNode.TryGetValue(process.Node, out var captures))
            throw new BadInputException(
                $"--pid {process.Node}={process.Path} refers to a node without a disk: pass --disk {process.Node}=PATH "
                    + "too.");
        var files = DeletedFiles.Of(pid).Select(found => FolderImage.File($"{found.Name.TrimStart('/')} (deleted, {found.Handle.TrimStart('/')})", found.Handle));
        captures[^1] = captures[^1] with { Parts = captures[^1].Parts.Add(new DiskPart($"deleted files of process {pid}", Folder: null, [.. files])) };
    }

    private void SetSidecar(NodePath sidecar)
    {
        if (!_ofNode.TryGetValue(sidecar.Node, out var captures))
            throw new BadInputException(
                $"--sidecar {sidecar.Node}={sidecar.Path} refers to a node without a disk: pass --disk "
                    + $"{sidecar.Node}=PATH too.");
        for (var i = 0; i < captures.Count; i++)
            captures[i] = captures[i] with { Sidecar = sidecar.Path };
        if (captures.TrueForAll(capture => capture.Image("").Files.All(file => file.Path != sidecar.Path)))
            throw new BadInputException(
                $"--sidecar {sidecar.Node}={sidecar.Path}: the disk has no such file: pass its path relative to the "
                    + "--disk path.");
    }

    private void Arrange()
    {
        var given = _nodes.SelectMany(node => _ofNode[node]).ToList();
        if (given.Find(capture => !capture.Parts.Any(part => part.HasData || part.HasSidecar || part.IsBackup))
            is { } empty)
        {
            throw new BadInputException(
                $"--disk {empty.Node}={empty.Parts[0].Path} contains no node data: pass the folder that contains "
                    + "wal/, fsm.db/ and fsm-snap/, a snapshot or a dump.");
        }

        var nodes = AssignClusters(given).GroupBy(capture => (capture.Cluster, capture.Node))
            .Select(captures => captures.ToList())
            .ToList();
        var most = nodes.Max(captures => captures.Count);
        var all = ImmutableArray.CreateBuilder<(Capture, DiskImage)>();
        for (var moment = 0; moment < most; moment++)
        {
            var label = moment == most - 1 ? Last : string.Create(CultureInfo.InvariantCulture, $"capture {moment + 1}");
            foreach (var captures in nodes)
            {
                if (captures.Count - most + moment is >= 0 and var own)
                    all.Add((captures[own], captures[own].Image(label)));
            }
        }

        All = all.ToImmutable();
    }

    /// <summary>
    /// Assigns each capture to the cluster named on the command line or, if none is named, inferred from the Raft logs.
    /// </summary>
    private static List<Capture> AssignClusters(List<Capture> captures)
    {
        if (captures.Exists(capture => capture.Node.Contains('/', StringComparison.Ordinal)))
        {
            return captures.ConvertAll(capture => capture.Node.LastIndexOf('/') is >= 0 and var slash
                ? capture with { Cluster = capture.Node[..slash], Node = capture.Node[(slash + 1)..] }
                : capture);
        }

        var indexes = RestoredClusters.FindIndexes(captures.ConvertAll(capture => capture.Image(Last)));
        return
        [
            .. captures.Zip(indexes, (capture, index) => index == 0
                ? capture
                : capture with { Cluster = string.Create(CultureInfo.InvariantCulture, $"restored-at-{index}") }),
        ];
    }
}
