using System.Collections.Immutable;
using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Walks;

/// <summary>
/// Collects one disk checker's violations, inconclusive findings and counters. Only the first findings per kind and
/// node are listed; the rest are counted.
/// </summary>
/// <param name="checker">The name of the result; empty if another checker reports these findings.</param>
/// <param name="listsAll">Whether to keep every finding, up to <see cref="MostFindings"/> of a kind.</param>
internal sealed class AuditNotes(string checker = "", bool listsAll = false)
{
    /// <summary>The maximum number of findings listed per kind and node, even when all are requested.</summary>
    public const int MostFindings = 100_000;

    private const int KeptKeys = 1_000;

    private readonly List<Finding> _violations = [];
    private readonly List<Finding> _doubts = [];
    private readonly Dictionary<(string Kind, string? Node), long> _seen = [];
    private readonly HashSet<(string Kind, string Node, string Key)> _keys = [];
    private readonly HashSet<(DiskImage Image, string What, uint KeyId)> _keysNotKnown = [];
    private readonly HashSet<(string Node, string Format)> _unknownFormats = [];
    private readonly List<Untested> _notTested = [];
    private readonly Dictionary<string, long> _looked = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _repeatsOfKeys = new(StringComparer.Ordinal);

    /// <summary>What is being checked, such as <c>group 3</c>. While it is set, messages begin with it.</summary>
    public string? Scope { get; set; }

    private int MaxListedPerKind => listsAll ? MostFindings : 20;

    /// <summary>Records a violation, which makes the verdict invalid.</summary>
    public void Violation(Finding finding) => Keep(_violations, InScope(finding));

    /// <summary>Records a finding, calling <c>describe</c> only if it will be listed.</summary>
    public void Violation(string kind, string? node, Func<string, Finding> describe)
    {
        if (IsKept(kind, node))
            Violation(describe(kind));
    }

    /// <summary>
    /// Keeps one violation for each key of a node, because grouping into causes needs every key. The rest are counted.
    /// </summary>
    public void ViolationOfKey(string kind, string node, string key, Func<Finding> describe)
    {
        if (listsAll)
            Violation(describe());
        else if (_keys.Count < KeptKeys && _keys.Add((kind, node, key)))
            _violations.Add(InScope(describe()));
        else
            _repeatsOfKeys[kind] = _repeatsOfKeys.GetValueOrDefault(kind) + 1;
        Count(kind);
    }

    /// <summary>Records an inconclusive finding, which makes the verdict unknown unless there is a violation.</summary>
    public void Doubt(Finding finding) => Keep(_doubts, InScope(finding) with { IsDoubt = true });

    /// <inheritdoc cref="Violation(string, string?, Func{string, Finding})"/>
    public void Doubt(string kind, string? node, Func<string, Finding> describe)
    {
        if (IsKept(kind, node))
            Doubt(describe(kind));
    }

    /// <summary>Records, once for each key, that data cannot be checked because its key is unavailable.</summary>
    public void KeyNotKnown(DiskImage image, string file, string what, uint keyId)
    {
        if (_keysNotKnown.Add((image, what, keyId)))
            Doubt(
                new Finding(
                    EvidenceKinds.KeyNotKnown,
                    $"{what} of {image.Node} are encrypted with key {keyId}, which cannot be unwrapped from the "
                        + $"available sidecars")
                { Node = image.Node, Capture = image.Label, File = file });
    }

    /// <summary>Records that one of the <see cref="BlindChecks"/> is off, and why. The first reason is kept.</summary>
    public void SwitchOff(string check, Unlisted format)
    {
        var at = _notTested.FindIndex(item => item.Name == check);
        if (at < 0)
            _notTested.Add(new(UntestedReason.UnknownFormat, check, $"the suite cannot read {format.What}"));
        if (format.Line is { } line && _unknownFormats.Add((check, $"{line}")))
        {
            at = at < 0 ? _notTested.Count - 1 : at;
            _notTested[at] = _notTested[at] with { Lines = _notTested[at].Lines.Add(line) };
        }
    }

    /// <summary>
    /// Records an inconclusive finding, once per node, for an unknown version of an envelope or a container. The first
    /// two layers need those, so no verdict can do without them.
    /// </summary>
    public void UnknownFormat(DiskImage image, string file, long offset, Unlisted format, string? kind = null)
    {
        Count("unknown-formats");
        if (!_unknownFormats.Add((image.Node, format.What)))
            return;
        var message = $"{file} of {image.Node} uses {format.What}, which this suite does not support, so its contents "
            + "were not checked";
        Doubt(new Finding(kind ?? EvidenceKinds.FormatVersion, message)
        {
            Node = image.Node,
            Capture = image.Label,
            File = file,
            Offset = offset,
            Addition = format.Line,
        });
    }

    /// <summary>Reports that a disk contradicts a user-supplied line of the format inventory.</summary>
    public void WrongClaim(DiskImage image, string file, InventoryLine line, string what) =>
        Violation(new Finding(EnvelopeKinds.WrongClaim, $"{line.Citation} does not hold on {image.Node}: {what}")
        {
            Node = image.Node,
            Capture = image.Label,
            File = file,
        });

    /// <summary>Records that a check does not apply, without changing the verdict. The first reason is kept.</summary>
    public void NotApplicable(string check, string why)
    {
        if (!_notTested.Exists(other => other.Name == check))
            _notTested.Add(new Untested(UntestedReason.NotApplicable, check, InScope(why)));
    }

    /// <summary>Records that the node lacks a feature, without changing the verdict.</summary>
    public void Unsupported(string feature, string why) =>
        _notTested.Add(new Untested(UntestedReason.Unsupported, feature, why));

    /// <summary>Checks a file before its checksum is known. If it is damaged, its findings are inconclusive.</summary>
    /// <param name="look">Runs the check.</param>
    /// <param name="isIntact">Called only if there were violations.</param>
    public void Provisionally(Action look, Func<bool> isIntact)
    {
        var before = _violations.Count;
        var seen = new Dictionary<(string Kind, string? Node), long>(_seen);
        look();
        if (_violations.Count == before || isIntact())
            return;
        var unproven = _violations[before..];
        _violations.RemoveRange(before, unproven.Count);
        _seen.Clear();
        foreach (var (kind, count) in seen)
            _seen[kind] = count;
        foreach (var finding in unproven)
        {
            var message = $"{finding.File} is damaged (wrong checksum), which explains this: {finding.Message}";
            Keep(_doubts, finding with { Kind = EvidenceKinds.Damaged, Message = message, IsDoubt = true });
        }
    }

    /// <summary>Records an inconclusive finding for each damaged part of a file.</summary>
    public void Unreadable(DiskImage image, string file, IEnumerable<(long Offset, string Reason)> damage)
    {
        foreach (var (offset, reason) in damage)
        {
            Doubt(new Finding(
                EvidenceKinds.Unreadable, $"{file} of {image.Node} cannot be read at offset {offset}: {reason}")
            {
                Node = image.Node,
                Capture = image.Label,
                File = file,
                Offset = offset,
            });
        }
    }

    /// <summary>Adds to a counter in <c>CheckResult.Looked</c>.</summary>
    public void Count(string what, long number = 1) => CollectionsMarshal.GetValueRefOrAddDefault(_looked, what, out _) += number;

    public long Counted(string what) => _looked.GetValueOrDefault(what);

    public CheckResult Result()
    {
        var verdict = _violations.Count > 0 ? Verdict.Invalid : _doubts.Count > 0 ? Verdict.Unknown : Verdict.Valid;
        return new CheckResult(
            checker,
            verdict,
            [.. Ordered(WeighViolations()), .. Ordered(_doubts)],
            _looked.ToImmutableSortedDictionary(StringComparer.Ordinal))
        {
            NotTested = [.. _notTested],
            IsSample = _repeatsOfKeys.Count > 0,
        };
    }

    /// <summary>
    /// Returns the violations to report. The last one of each kind also carries, in its weight, the count of those
    /// omitted.
    /// </summary>
    private List<Finding> WeighViolations()
    {
        var listed = _violations.ToList();
        foreach (var (sort, seen) in _seen.Where(pair => pair.Value > MaxListedPerKind))
            Add(listed.FindLastIndex(finding => (finding.Kind, finding.Node) == sort), (int)(seen - MaxListedPerKind));
        foreach (var (kind, repeats) in _repeatsOfKeys)
            Add(listed.FindLastIndex(finding => finding.Kind == kind), repeats);
        return listed;

        void Add(int place, int more)
        {
            if (place >= 0)
                listed[place] = listed[place] with { Weight = listed[place].Weight + more };
        }
    }

    private string InScope(string text) => Scope is null ? text : $"{Scope}: {text}";

    private Finding InScope(Finding finding) => finding with { Message = InScope(finding.Message) };

    private bool IsKept(string kind, string? node)
    {
        if (_seen.GetValueOrDefault((kind, node)) < MaxListedPerKind)
            return true;
        _seen[(kind, node)]++;
        return false;
    }

    private void Keep(List<Finding> list, Finding finding)
    {
        var seen = _seen[(finding.Kind, finding.Node)] = _seen.GetValueOrDefault((finding.Kind, finding.Node)) + 1;
        if (seen <= MaxListedPerKind)
            list.Add(finding);
    }

    private IEnumerable<Finding> Ordered(List<Finding> findings) =>
        findings.Concat(
            findings.Select(finding => (finding.Kind, finding.Node))
                .Distinct()
                .Where(kind => _seen.GetValueOrDefault(kind) > MaxListedPerKind)
                .Select(kind => More(kind, findings[0].IsDoubt)));

    private Finding More((string Kind, string? Node) kind, bool isDoubt) =>
        new(kind.Kind, $"{_seen[kind] - MaxListedPerKind} more findings of this kind")
        { Node = kind.Node, IsDoubt = isDoubt, IsRemainder = true, Weight = 0 };
}
