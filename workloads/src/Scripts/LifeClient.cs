using System.Text;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Tampering;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>
/// The client of a life. It writes two new values per call, and reads back all acknowledged values.
/// </summary>
internal sealed class LifeClient(StepContext step)
{
    public const int Tries = 4, RetryMilliseconds = 150;

    /// <summary>
    /// The key prefixes of RawKV and Redis values, which map to different Raft groups in a two-group cluster.
    /// </summary>
    private const string Raw = "r.", Text = "s.";

    private const int ValueLength = 40;

    /// <summary>The equal bytes that end a value. With the longest, it compresses as well as Snappy can.</summary>
    private static readonly int[] Paddings = [200, 8000, 0];

    private static readonly TimeSpan TryTimeout = TimeSpan.FromSeconds(1);

    public static string NameLoss(Canary written) =>
        IsRaw(written.Key) ? LifeViolations.LostPut : LifeViolations.LostSet;

    /// <param name="suffix">Ends the keys, if the step writes more than once.</param>
    public async Task WriteAsync(string suffix = "")
    {
        await WriteAsync("RawPut", $"{Raw}{step.Life.Depth}{suffix}", (key, value, isRetry) =>
        {
            // The clock lease in a stored folder runs out, and a follower cannot renew it.
            var node = step.Subject.IsRunning && !isRetry ? step.Subject : step.Leader;
            return AnswerAsync($"RawPut {key} on {node.Id}", PutAsync(node, key, value, step.Timeout));
        });
        await WriteAsync("SET", $"{Text}{step.Life.Depth}{suffix}", async (key, value, _) =>
            await step.Leader.SendAsync([RespCommand.Of("SET", key).With(value)], step.Timeout, step.Stop) switch
            {
                [{ IsOk: true }, ..] => LifeOutcome.Accepted,
                var replies => Fail($"SET {key} on {step.Leader.Id}", replies is [] ? null : replies[0].Text ?? ""),
            });
    }

    /// <summary>Offers the leader two values that it may refuse. It must keep those that it acknowledges.</summary>
    public async Task TryWriteAsync()
    {
        var (raw, text) = ($"{Raw}{step.Life.Depth}-amid", $"{Text}{step.Life.Depth}-amid");
        var put = PutAsync(step.Leader, raw, CreateValue(raw), TryTimeout);
        if (await StepContext.AnswerAsync(put) == LifeOutcome.Accepted)
            Acknowledge(raw);
        var set = RespCommand.Of("SET", text).With(CreateValue(text));
        if (await step.Leader.SendAsync([set], TryTimeout, step.Stop) is [{ IsOk: true }])
            Acknowledge(text);
    }

    /// <summary>Writes a key that no audit knows to a group, counted from 1, and returns whether that worked.</summary>
    public async Task<bool> ProbeAsync(ScriptedNode node, int group) =>
        await StepContext.AnswerAsync(PutAsync(node, ShardLayout.ProbeKey(group), [1], step.Timeout))
            == LifeOutcome.Accepted;

    /// <summary>Waits until a new leader takes writes in each group.</summary>
    public async Task AwaitWritesAsync(ScriptedNode node)
    {
        foreach (var group in Enumerable.Range(1, step.Cluster.Groups))
        {
            await step.WaitAsync(async () => await ProbeAsync(node, group) ? null
                : await step.Scripted.FindLagAsync(step.Timeout, step.Stop)
                    ?? new("the leader takes no writes", $"{node.Id} took no write"));
        }
    }

    /// <summary>Reads each acknowledged value from a leader, by key and by scan.</summary>
    public async Task ReadAsync(ScriptedNode node)
    {
        var byKind = step.State.Audit.Written.ToLookup(written => IsRaw(written.Key));
        foreach (var written in byKind[true])
        {
            var request = new RawGetRequest { Key = ByteString.CopyFromUtf8(written.Key) };
            if (await CallAsync(node, "RawGet", $"RawGet {written.Key}", request, RawGetResponse.Parser) is { } reply)
                Check(node, written, reply.Value.Memory);
        }

        var range = new RawScanAtRequest
        {
            StartKey = ByteString.CopyFromUtf8(Raw),
            EndKey = ByteString.CopyFromUtf8($"{Raw}~"),
            Limit = 1000,
        };
        if (await CallAsync(node, "RawScanAt", "RawScanAt", range, RawScanAtResponse.Parser) is { } scan)
        {
            var found = scan.Kv.ToLookup(one => one.Key.ToStringUtf8(), StringComparer.Ordinal);
            foreach (var written in byKind[true])
                Check(node, written, found[written.Key].FirstOrDefault()?.Value.Memory ?? default);
        }

        var unread = byKind[false].ToList();
        for (var tried = 1; unread is not []; tried++)
        {
            var commands = unread.ConvertAll(written => RespCommand.Of("GET", written.Key));
            var replies = await node.SendAsync(commands, step.Timeout, step.Stop);
            var failed = new List<(Canary Written, ReadFailure Failure)>();
            foreach (var (at, written) in unread.Index())
            {
                var error = replies is [] ? null : replies[at].Text;
                if (replies is [] || replies[at].IsError)
                    failed.Add((written, new(Fail($"GET {written.Key}", error), error ?? "")));
                else
                    Check(node, written, replies[at].Bytes);
            }

            var failures = failed.ConvertAll(one => one.Failure);
            var retries = await ReadFailure.PrepareRetryAsync(step, "GET", failures, tried);
            unread = retries ? failed.ConvertAll(one => one.Written) : [];
        }
    }

    /// <summary>
    /// Reads each of the <see cref="EditedRows"/> by key, and by a forward, a backward and a key scan.
    /// </summary>
    public async Task ReadEditedRowsAsync()
    {
        // These are the fields reverse and keys_only, which the suite's own contract lacks.
        (string Name, byte[] Field)[] scans =
            [("a scan", []), ("a backward scan", [0x28, 1]), ("a key scan", [0x38, 1])];
        var port = step.Subject.Ports[0];
        foreach (var (at, name) in EditedRows.Names.Index().TakeWhile(_ => !step.IsStalled))
        {
            var key = EditedRows.NameKey(at);
            var get = new RawGetRequest { Key = ByteString.CopyFromUtf8(key) };
            var call = port.CallAsync("/RawKV/RawGet", get, RawGetResponse.Parser, step.Timeout, step.Stop);
            await AddAsync("RawGet", call, reply => reply.Value.Length);

            // The first row is intact. A node that does not find it has not seen the others either.
            if (at == 0 && call.IsCompletedSuccessfully && (await call).Value.IsEmpty)
            {
                step.Lack("a store in which rows can be planted", isOfFormat: true);
                return;
            }

            foreach (var (way, field) in scans)
            {
                var range = RawScanAtRequest.Parser.ParseFrom(field);
                (range.StartKey, range.EndKey) =
                    (ByteString.CopyFromUtf8(key[..^1]), ByteString.CopyFromUtf8($"{key[..^1]}z"));
                range.Limit = 9;
                var scan = port.CallAsync("/RawKV/RawScanAt", range, RawScanAtResponse.Parser, step.Timeout, step.Stop);
                await AddAsync(way, scan, reply => reply.Kv.Sum(row => row.Key.Length + row.Value.Length));
            }

            async Task AddAsync<T>(string way, Task<T> read, Func<T, int> measure)
            {
                var answer = await StepContext.AnswerAsync(read);
                var result = answer == LifeOutcome.Accepted ? $"{measure(await read)} bytes" : answer;
                step.Outcome.Add(LifeOutcome.Reads, $"{way} of the row {name}: {result}");
                if (answer == StepContext.NoAnswer)
                    step.Outcome.Add(LifeOutcome.Stuck, "a request gets no answer");
            }
        }
    }

    /// <summary>Records whether a follower without a leader answers a read, which it must not.</summary>
    public async Task ReadWithoutQuorumAsync()
    {
        var request = new RawGetRequest { Key = ByteString.CopyFromUtf8($"{Raw}0") };
        var timeout = TimeSpan.FromMilliseconds(2 * RetryMilliseconds);
        var call = step.Subject.Ports[0].CallAsync("/RawKV/RawGet", request, RawGetResponse.Parser, timeout, step.Stop);
        if (await StepContext.AnswerAsync(call) == LifeOutcome.Accepted)
            step.Outcome.Add(LifeOutcome.Reads, "RawGet succeeds without a leader");
    }

    private static bool IsRaw(string key) => key.StartsWith(Raw, StringComparison.Ordinal);

    private async Task<string> AnswerAsync(string request, Task call)
    {
        var answer = await StepContext.AnswerAsync(call);
        if (call.Exception?.InnerException is { } error)
            step.Outcome.Evidence.AddFailure(request, error.Message);
        return answer;
    }

    /// <summary>Keeps a Redis error as evidence, and returns its signature. Null stands for no answer.</summary>
    private string Fail(string request, string? error)
    {
        step.Outcome.Evidence.AddFailure(request, error ?? StepContext.NoAnswer);
        return error is null ? StepContext.NoAnswer : ErrorSignature.Of(error);
    }

    private async Task WriteAsync(string name, string key, Func<string, byte[], bool, Task<string>> send)
    {
        var value = CreateValue(key);
        var answer = await send(key, value, false);
        for (var tried = 1; tried < Tries && answer is not (LifeOutcome.Accepted or StepContext.NoAnswer); tried++)
        {
            await step.SleepAsync(step.CanServe ? (tried - 1) * RetryMilliseconds : 0);
            answer = await send(key, value, true);
        }

        if (answer == LifeOutcome.Accepted)
            Acknowledge(key);
        else if (answer != StepContext.NoAnswer)
            step.Outcome.Add(LifeOutcome.Writes, $"{name} fails: {answer}");
        else
            step.Outcome.Add(LifeOutcome.Stuck, "a request gets no answer");
    }

    /// <summary>A life that compresses also writes some values that do not, so that its stores hold both.</summary>
    private byte[] CreateValue(string key)
    {
        var random = LifeKeys.Derive(key);
        var padding = new string('a', step.Life.Compresses ? Paddings[IsRaw(key) ? 0 : random[^1] % 3] : 0);
        return Encoding.ASCII.GetBytes(Convert.ToHexString(random)[..ValueLength] + padding);
    }

    private void Acknowledge(string key) =>
        step.State = step.State with { Audit = step.State.Audit.Acknowledge(key, CreateValue(key)) };

    private Task<RawPutResponse> PutAsync(ScriptedNode node, string key, byte[] value, TimeSpan timeout)
    {
        var request = new RawPutRequest { Key = ByteString.CopyFromUtf8(key), Value = ByteString.CopyFrom(value) };
        return node.Ports[0].CallAsync("/RawKV/RawPut", request, RawPutResponse.Parser, timeout, step.Stop);
    }

    /// <summary>Sends a RawKV read. Returns null if it fails.</summary>
    private async Task<T?> CallAsync<T>(
        ScriptedNode node, string method, string name, IMessage request, MessageParser<T> parser)
        where T : class, IMessage<T>
    {
        for (var tried = 1; ; tried++)
        {
            var call = node.Ports[0].CallAsync($"/RawKV/{method}", request, parser, step.Timeout, step.Stop);
            var answer = await AnswerAsync(name, call);
            if (call.Exception?.InnerException is not GrpcException error)
                return await call;
            var failure = new ReadFailure(answer, $"{error.Status}: {error.Message}");
            if (!await ReadFailure.PrepareRetryAsync(step, method, [failure], tried))
                return null;
        }
    }

    private void Check(ScriptedNode node, Canary written, ReadOnlyMemory<byte> read)
    {
        if (read.Span.SequenceEqual(written.Value.Span))
            return;
        step.Outcome.Add(LifeOutcome.Violations, read.IsEmpty ? NameLoss(written) : LifeViolations.WrongValue);
        step.Outcome.Evidence.AddFailure(
            $"a read of {written.Key} on {node.Id}", read.IsEmpty ? "no value" : $"{read.Length} other bytes");
    }
}
