using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>Searches every byte of every file of every image for every marker, in every encoding.</summary>
internal sealed class CanaryScan
{
    private readonly NeedleIndex _index;
    private readonly PartSearch _parts;
    private readonly KeyNumbers _numbers;
    private readonly TraceSearch _traces;
    private readonly UnpackBudget _budget = new();
    private readonly ConcurrentQueue<(DiskImage Image, string File, string Reason)> _unreadable = [];

    public CanaryScan(RunRecord run)
    {
        Rules = new PlacementRules(run.PhasesReached, run.OutputIsInScope);
        Markers = MarkerSet.Of(run, Rules);
        ImmutableArray<ReadOnlyMemory<byte>> values = [.. Markers.Markers.Select(marker => marker.Value)];
        var shared = new SharedBytes(Markers.Markers, NeedleChooser.Choose(values), Rules);
        _index = shared.Index;
        _parts = new PartSearch(values, value => Markers.Markers[value] is { IsControl: false, IsQuoted: false });
        _numbers = new KeyNumbers(Markers.Markers);
        _traces = new TraceSearch(Markers.Markers, _parts, VisibleText.Texts(run));
        Rewritten = new RewrittenCaptures(run);
        var visible = VisibleText.Find(_index, Markers.Markers.Length, run).Or(shared.Ambiguous);
        Tally = new ScanTally(Markers.Markers, shared.Ranks, Rules, Rewritten, new LeftBehind(run), visible)
        {
            ListedPerFile = run.ListsAllFindings ? AuditNotes.MostFindings : ScanTally.DefaultListedPerFile,
            Old = new OldCleartext(run, Rewritten),
        };
    }

    public MarkerSet Markers { get; }

    public PlacementRules Rules { get; }

    public RewrittenCaptures Rewritten { get; }

    public ScanTally Tally { get; }

    /// <summary>The number of markers that are also searched for partial matches.</summary>
    public int PartSearchCount => _parts.Count;

    /// <summary>Files that could not be read to their end, and why.</summary>
    public IEnumerable<(DiskImage Image, string File, string Reason)> Unreadable =>
        _unreadable.Concat(_budget.Skipped.Select(left => (left.Origin.Image, left.Origin.File.Path,
            $"the compressed data at offset {left.Origin.Offset} {left.Reason}")));

    /// <summary>Scans all images with all processors.</summary>
    public void Run(ImmutableArray<DiskImage> images, CancellationToken cancellationToken)
    {
        foreach (var image in images)
            ScanNames(image);
        var options = new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount, CancellationToken = cancellationToken };
        Parallel.ForEach(
            Partitioner.Create(images.SelectMany(Items), EnumerablePartitionerOptions.NoBuffering),
            options,
            NewWorker,
            (item, _, worker) =>
            {
                Guard(item.Image, item.File, () => Scan(item, worker, cancellationToken));
                return worker;
            },
            _ => { });
    }

    private (SegmentScanner Segments, LayerScanner Layers) NewWorker()
    {
        var layers = new LayerScanner(_index, _parts, Tally, _budget) { Numbers = _numbers, Traces = _traces };
        return (new SegmentScanner(Tally, layers), layers);
    }

    private IEnumerable<ScanItem> Items(DiskImage image)
    {
        foreach (var file in image.Files.Concat(image.Beside))
        {
            var items = new List<ScanItem>();
            Guard(image, file, () =>
            {
                items.AddRange(FileSegment.Of(image, file));
                if (PackedFile.Of(file) is { } packing)
                    _unreadable.Enqueue((image, file.Path,
                        $"it is compressed with {packing}, which is not supported: decompress it and pass the result "
                            + "as well"));
                if (StructuredFile.Is(file))
                    items.Add(new StructuredFile(image, file));
            });
            foreach (var item in items)
                yield return item;
        }
    }

    private void Scan(ScanItem item, (SegmentScanner Segments, LayerScanner Layers) worker, CancellationToken cancellationToken)
    {
        if (item is FileSegment segment)
            worker.Segments.Scan(segment, cancellationToken);
        else if (item is StructuredFile structured)
            ScanStructure(structured, worker.Layers, cancellationToken);
    }

    private void ScanStructure(StructuredFile file, LayerScanner layers, CancellationToken cancellationToken)
    {
        var damage = new List<(long Offset, string Reason)>();
        var place = Places.Of(file.File);
        foreach (var (offset, content, hidden) in file.Views(damage))
        {
            cancellationToken.ThrowIfCancellationRequested();
            layers.ScanView(content.Span, hidden, new Origin(file.Image, file.File, place, offset));
        }

        foreach (var (offset, reason) in damage)
            _unreadable.Enqueue((file.Image, file.File.Path, $"{reason} (at offset {offset})"));
    }

    private void ScanNames(DiskImage image)
    {
        var (_, layers) = NewWorker();
        foreach (var file in image.Files.Concat(image.Beside))
        {
            var name = Encoding.UTF8.GetBytes(file.Path);
            layers.ScanPiece(name, 0, new Origin(image, NameOnly(file, name), Place.FileName, 0));
        }
    }

    /// <summary>
    /// Creates a virtual file whose content is the file's name, so that compressed data in a name can be unpacked.
    /// </summary>
    private static DiskFile NameOnly(DiskFile file, byte[] name) => DiskFile.Of(file.Path, name);

    private void Guard(DiskImage image, DiskFile file, Action read)
    {
        try
        {
            read();
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            _unreadable.Enqueue((image, file.Path, exception.Message));
        }
    }
}
