using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Nonces;

/// <summary>Makes findings about envelopes, with their rows and the client operations behind them.</summary>
internal sealed class NonceFindings(RunRecord run, KeyRing ring)
{
    private readonly Dictionary<CarvedFile, CarvedFile> _withKeys = new(ReferenceEqualityComparer.Instance);
    private readonly List<RunEvent> _captures = [.. run.Timeline.Where(entry => entry.Kind == RunEventKind.Capture)];

    public Finding About(string kind, NonceUse use, string message)
    {
        var key = Name(use).RowKey;
        return new Finding(kind, message)
        {
            Node = use.File.Image.Node,
            Capture = use.File.Image.Label,
            File = use.File.Path,
            Offset = use.Envelope.Offset,
            Key = key is null ? use.Envelope.Values.FirstOrDefault().Canary?.Key : PrintableKey.Of(key),
            Operations = FindOperations(use.Envelope, key),
        };
    }

    /// <summary>
    /// Describes both uses of a nonce. The finding gets the later operation's time if that falls since the node's
    /// previous disk capture. Otherwise, or if an operation is unknown, it gets this capture's time.
    /// </summary>
    public Finding AboutReuse(string kind, NonceUse before, NonceUse use)
    {
        var message = NonceUse.DescribeReuse(Name(before), Name(use));
        var (first, second) = (About(kind, before, message), About(kind, use, message));
        var operations = first.Operations.Union(second.Operations).Order().ToList();
        var written = operations.Where(index => index >= 0 && index < run.History.Count)
            .Max(index => (long?)run.History[(int)index].Time);
        var captured = _captures.FindLast(capture => capture.Name == second.Capture)?.Time;
        var previous = _captures.TakeWhile(capture => capture.Name != second.Capture)
            .LastOrDefault(capture => capture.Nodes.Contains(use.File.Image.Node));
        var isDated = !first.Operations.IsEmpty && !second.Operations.IsEmpty
            && written > (previous?.Time ?? 0) && written <= captured;
        return second with
        {
            Key = use.Envelope.IsOfRow ? second.Key ?? first.Key : first.Key ?? second.Key,
            Operations = [.. operations],
            Time = isDated ? null : captured,
            Fact = before.Envelope.IsOfRow == use.Envelope.IsOfRow ? null : FindingFact.RowAndEntry,
        };
    }

    /// <summary>Returns a use with the key of its row. Keys take much memory, so its file is carved again.</summary>
    public NonceUse Name(NonceUse use)
    {
        if (!_withKeys.TryGetValue(use.File, out var named))
        {
            var finder = new EnvelopeFinder(ring, CarvedFile.SearchOf(run), keepsKeys: true);
            _withKeys[use.File] = named = CarvedFile.Read(use.File.Image, use.File.File, finder);
        }

        return named.Envelopes.Count == use.File.Envelopes.Count ? use with { File = named } : use;
    }

    /// <summary>Returns the writes of an envelope's values, or else the latest ones of its row's key.</summary>
    private ImmutableArray<long> FindOperations(CarvedEnvelope envelope, byte[]? rowKey)
    {
        var written = WrittenValues.In(run);
        return envelope.Values.IsEmpty && StringValue.TryKey(rowKey, out var key)
            ? written.OperationsOfKey(Encoding.UTF8.GetString(key))
            : [.. envelope.Values.SelectMany(value => written.OperationsOf(value.Canary)).Distinct().Order()];
    }
}
