using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Tampering;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Writes the <see cref="RowKinds"/> through the leader, and reads them back after each later step.</summary>
internal sealed class FilledRows(StepContext step)
{
    private const ulong ScanLimit = 100;

    private readonly ClientCalls _calls = new(step);

    /// <summary>The last write stands for all in the audit, which searches the disks for its value.</summary>
    public async Task WriteAsync()
    {
        var kinds = new RowKinds(step.Life.Depth);
        var last =
            (Name: "a string", Call: new RowKinds.Call(RequestTable.Redis, "SET", kinds.SecretKey, kinds.Secret));
        foreach (var (name, call) in kinds.All.SelectMany(kind => kind.Writes, (kind, call) => (kind.Name, call))
            .Append(last))
        {
            var (answer, _) = await SendAsync(call);
            if (answer == LifeOutcome.Accepted)
                continue;
            if (answer == StepContext.NoAnswer)
                step.Outcome.Add(LifeOutcome.Stuck, "a request gets no answer");
            else
                step.Outcome.Add(LifeOutcome.Writes, $"{call.Words[0]} of {name} fails: {answer}");
            return;
        }

        var audit = step.State.Audit.Acknowledge(kinds.SecretKey, Encoding.ASCII.GetBytes(kinds.Secret));
        step.State = step.State with { Audit = audit };
    }

    public async Task CheckAsync()
    {
        var filled = step.Life.ListPrefixes().Where(life => life.Step.Action is ClusterStep.FillAll)
            .Select(life => new RowKinds(life.Depth))
            .Where(kinds => step.State.Audit.Written.Any(written => written.Key == kinds.SecretKey));
        foreach (var kind in filled.SelectMany(kinds => kinds.All).TakeWhile(_ => !step.IsStalled))
            await CheckAsync(kind);
    }

    private async Task CheckAsync(RowKinds.Kind kind)
    {
        var request = $"{kind.Read.Words[0]} of {kind.Name}";
        for (var tried = 1; ; tried++)
        {
            var (answer, body) = await SendAsync(kind.Read);
            if (answer == LifeOutcome.Accepted)
            {
                var (found, expected) = (RowKinds.ListMarks(body), RowKinds.ListMarks(kind.Expected));
                if (found.SequenceEqual(expected, StringComparer.Ordinal))
                    return;
                step.Outcome.Add(LifeOutcome.Violations, $"{LifeViolations.RowChanged}: {kind.Name}");
                step.Outcome.Evidence.AddProof(
                    $"{request} on {step.Leader.Id}",
                    $"the reply has {found.Count} parts, {expected.Intersect(found, StringComparer.Ordinal).Count()} "
                        + $"of them among the {expected.Count} that were written");
                return;
            }

            step.Outcome.Evidence.AddFailure(request, answer);
            if (!await ReadFailure.PrepareRetryAsync(step, request, [new(answer, $"{answer} {body}")], tried))
                return;
        }
    }

    private Task<(string Answer, string Body)> SendAsync(RowKinds.Call call)
    {
        var (node, operation, timeout) = (step.Leader, call.Words[0], step.Timeout);
        if (call.Protocol == RequestTable.Redis)
            return _calls.CallAsync(node, RespCommand.Of(call.Words), timeout);
        if (call.Protocol != RowKinds.Raw)
            return _calls.CallAsync(node, call.Protocol, operation, timeout, JsonNode.Parse(call.Words[1])!.AsObject());
        var fields = call.Words.Skip(1).Select(word => (object)Encoding.Latin1.GetBytes(word));
        var request = Protobuf.Encode([.. operation == "RawScanAt" ? fields.Append(ScanLimit) : fields]);
        return _calls.CallAsync(node, call.Protocol, operation, request, timeout);
    }
}
