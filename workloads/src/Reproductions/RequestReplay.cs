using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>Replays recorded requests against a node, using fresh key names each time.</summary>
internal sealed partial class RequestReplay(Func<IClient> connect, TimeProvider time) : IAsyncDisposable
{
    private readonly List<IClient> _clients = [];

    /// <summary>The counter for fresh key names, starting above any number that a run uses.</summary>
    private int _number = 900_000_000;

    private bool _isUsed;

    [GeneratedRegex("(?<=\"ReceiptHandle\":\")[^\"]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    public static partial Regex Receipt { get; }

    /// <summary>Matches the prefix that related keys share: a workload's letter, then a number.</summary>
    [GeneratedRegex("(?<![A-Za-z0-9])[a-z][0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    public static partial Regex Stem { get; }

    /// <summary>Extracts the receipt handles from an SQS request's reply.</summary>
    public static IEnumerable<string> ListReceipts(OperationValue step) =>
        Receipt.Matches(step[step.Count - 1].Text ?? "").Select(match => match.Value);

    /// <summary>Replays the requests and returns the resulting history, with one process per operation.</summary>
    public async Task<History> SendAsync(List<RecordedRequest> requests, CancellationToken stop)
    {
        var stem = Stem.Match(requests[0].Operation.Key!).Value;
        var names = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            [stem] = _isUsed ? $"{stem[0]}{++_number}" : stem,
        };
        _isUsed = true;
        var (history, began) = (new List<Operation>(), time.GetTimestamp());
        foreach (var (pause, wave) in RecordedRequest.Group(requests))
        {
            await Task.Delay(pause, time, stop);
            await ConnectAsync(wave.Count);
            var sent = wave.ConvertAll(operation => Rename(operation, names));
            var first = history.Count;
            foreach (var invocation in sent)
                Record(history.Count, invocation, OperationType.Invoke, invocation.Value);
            var replies = await Task.WhenAll(sent.Select((one, at) => _clients[at].InvokeAsync(one, stop)));
            stop.ThrowIfCancellationRequested();
            foreach (var (at, reply) in replies.Index())
            {
                Record(first + at, sent[at], reply.Type, reply.Value);
                var old = wave[at].SelectMany(request => ListReceipts(request.Step));
                foreach (var (before, now) in old.Zip((reply.Value.Items ?? []).SelectMany(ListReceipts)))
                    names[before] = now;
            }
        }

        return new History([.. history]);

        void Record(int process, Invocation sent, OperationType type, OperationValue value) => history.Add(new()
        {
            Index = history.Count,
            Time = (long)time.GetElapsedTime(began).TotalNanoseconds,
            Process = process,
            Type = type,
            Function = sent.Function,
            Key = sent.Key,
            Value = value,
        });
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var client in _clients)
            await client.DisposeAsync();
        _clients.Clear();
    }

    private static Invocation Rename(List<RecordedRequest> requests, Dictionary<string, string> names)
    {
        var steps = requests.Select(request => OperationValue.Of(
        [
            .. request.Step.Items!.Value[..^1].Select(word => OperationValue.Of(Replace(word.Text!))),
            OperationValue.Nil,
        ]));
        var operation = requests[0].Operation;
        return new Invocation(operation.Function, Replace(operation.Key!), OperationValue.Of([.. steps]));

        string Replace(string text) => Stem.Replace(Receipt.Replace(text, Find), Find);

        string Find(Match old) => names.GetValueOrDefault(old.Value, old.Value);
    }

    private async Task ConnectAsync(int count)
    {
        if (!_clients.TrueForAll(client => client.IsUsable))
            await DisposeAsync();
        while (_clients.Count < count)
            _clients.Add(connect());
    }
}
