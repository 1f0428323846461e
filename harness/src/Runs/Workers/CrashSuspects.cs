using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>
/// Identifies the request type that crashes nodes. Types in flight at a crash become suspects and are sent one at a
/// time. A few successes clear a suspect; a second crash with only it in flight confirms it. Thread-safe.
/// </summary>
internal sealed class CrashSuspects(TimeProvider time)
{
    internal const int SuccessesToClear = 5;
    private const int MaxRemembered = 512;

    /// <summary>
    /// The pause after a suspect request fails before another is sent, long enough to detect a crash.
    /// </summary>
    internal static readonly TimeSpan CrashNoticeTime = TimeSpan.FromSeconds(0.5);

    private readonly Lock _lock = new();

    /// <summary>Requests in flight, and those that were sent and did not succeed, oldest first.</summary>
    private readonly List<SentRequest> _unsuccessful = [];

    /// <summary>
    /// For each request type suspected of crashing nodes, the number of successes that would still clear it.
    /// </summary>
    private readonly Dictionary<string, int> _suspects = new(StringComparer.Ordinal);
    private readonly HashSet<string> _succeeded = new(StringComparer.Ordinal);
    private readonly HashSet<string> _convicted = new(StringComparer.Ordinal);

    /// <summary>
    /// For each node, the start time of its latest successful request, when it was known to be alive.
    /// </summary>
    private readonly Dictionary<string, long> _aliveAt = new(StringComparer.Ordinal);
    private readonly Dictionary<string, long> _crashedAt = new(StringComparer.Ordinal);
    private long _clock;
    private int _openTrials;
    private long? _trialFailedAt;

    public bool IsConvicted(string kind)
    {
        lock (_lock)
            return _convicted.Contains(kind);
    }

    /// <summary>
    /// Checks whether a request type may be sent now. A type suspected of crashing nodes must wait while any suspect
    /// request is in flight or has just failed.
    /// </summary>
    public bool MayBegin(string kind)
    {
        lock (_lock)
        {
            var isSettled = _trialFailedAt is not { } failed || time.GetElapsedTime(failed) >= CrashNoticeTime;
            return !_suspects.ContainsKey(kind) || (_openTrials == 0 && isSettled);
        }
    }

    public SentRequest Begin(string kind, string node)
    {
        lock (_lock)
        {
            var request = new SentRequest(kind, node, ++_clock) { IsTrial = _suspects.ContainsKey(kind) };
            _openTrials += request.IsTrial ? 1 : 0;
            if (_unsuccessful.Count == MaxRemembered)
                _unsuccessful.RemoveAt(0);
            _unsuccessful.Add(request);
            return request;
        }
    }

    public void End(SentRequest request, Completion completion)
    {
        lock (_lock)
        {
            request.End = ++_clock;
            request.IsRefused = completion.Failure is not (null or Failure.Lost or Failure.TimedOut);
            _openTrials -= request.IsTrial ? 1 : 0;
            if (completion.Type == OperationType.Ok)
                Succeed(request);
            else if (completion.Failure.IsUnsent())
                _unsuccessful.Remove(request);
            else if (request.IsTrial)
                _trialFailedAt = time.GetTimestamp();
        }
    }

    /// <summary>Updates the suspects after a node crash.</summary>
    /// <param name="isHalt">Whether it stopped itself with an error, as all replicas do at an entry that they reject.</param>
    /// <returns>The request type confirmed as the cause, if any.</returns>
    public string? AddCrash(string node, bool isHalt = false)
    {
        lock (_lock)
        {
            var (alive, lastCrash) = (_aliveAt.GetValueOrDefault(node), _crashedAt.GetValueOrDefault(node));
            _crashedAt[node] = ++_clock;
            var open = _unsuccessful.FindAll(request => request.End > Math.Max(alive, lastCrash));

            // A node that halts, or crashes again before it has served anything, may do so whatever it is sent.
            var mayBeUnrelated = isHalt || alive < lastCrash;
            if (FindCulprit(open, node) is { } culprit && !(mayBeUnrelated && _succeeded.Contains(culprit)))
            {
                _suspects.Remove(culprit);
                _convicted.Add(culprit);
                return culprit;
            }

            // Requests to other nodes count too, because they may have been forwarded to this one.
            foreach (var request in open.Where(request => !_convicted.Contains(request.Kind)))
                _suspects[request.Kind] = SuccessesToClear;
            return null;
        }
    }

    private string? FindCulprit(List<SentRequest> open, string node)
    {
        var direct = open.FindAll(request => request.Node == node && !request.IsRefused);

        // A confirmed type, sent before it was dropped, already explains the crash.
        if (direct.Exists(request => _convicted.Contains(request.Kind)))
            return null;
        var suspects = direct.FindAll(IsSuspect);
        if (suspects.Count == 0)
            suspects = open.FindAll(request => request.IsTrial && request.Node != node && IsSuspect(request));

        // Trials do not overlap, so all but the last were over before the crash.
        var kind = suspects.FindLast(request => request.IsTrial)?.Kind;
        return suspects.TrueForAll(request => request.IsTrial || request.Kind == kind) ? kind : null;
    }

    private bool IsSuspect(SentRequest request) => _suspects.ContainsKey(request.Kind);

    private void Succeed(SentRequest request)
    {
        _unsuccessful.Remove(request);
        _succeeded.Add(request.Kind);
        _aliveAt[request.Node] = Math.Max(_aliveAt.GetValueOrDefault(request.Node), request.Start);
        if (_suspects.ContainsKey(request.Kind) && --_suspects[request.Kind] == 0)
            _suspects.Remove(request.Kind);
    }
}
