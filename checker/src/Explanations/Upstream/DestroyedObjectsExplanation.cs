using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A known-issue rule for truncated S3 reads, caused by an indeterminate PutObject that committed the object and then
/// deleted its chunks. Reports them as data loss.
/// </summary>
internal sealed record DestroyedObjectsExplanation : IssueExplanation
{
    internal override ExplanationStage Stage => ExplanationStage.Weaken;

    internal override bool ExplainsFailures => true;

    internal override void Apply(ExplanationContext context)
    {
        if (context.Evidence.Attempts.Exists(IsTruncatedRead))
            LogProofs.Apply(context, proof => Explain(context, proof));
    }

    private static bool IsTruncatedRead(Attempt read) =>
        read.Completion.Error?.Contains("response ended prematurely", StringComparison.Ordinal) == true
        && read.Sends(["GetObject"]);

    private static bool IsUnansweredPut(Attempt put) =>
        put.Completion.Type == OperationType.Info && put.Sends(["PutObject"]);

    private static int Explain(ExplanationContext context, Corrections proof)
    {
        var losses = FindInReplay(proof).ToList();
        if (proof.Replay.Gaps.Count > 0)
            losses.AddRange(FindInOutput(context.Evidence, proof.Log));
        foreach (var (name, put, span, isProven) in losses)
        {
            var reads = proof.Log.OperationsOn(put.Key!)
                .Where(read => IsTruncatedRead(read) && span.Overlaps(read) && Names(read, name))
                .Where(context.History.ExcuseFailure)
                .ToList();
            if (reads.Count == 0)
                continue;
            context.Count(reads.Count, context.Evidence.Attempts.Count, "requests");
            var message = $"object {name} lost its contents: after the PutObject #{put.Invocation.Index} failed, "
                + $"{reads.Count} of its reads got no body";
            context.Diagnoses.Add(new Finding(HistoryKinds.ObjectLost, message)
            {
                Key = name,
                Node = put.Node,
                Operations = [put.Invocation.Index],
            });
            if (isProven)
                continue;
            var why = $"it looks like {context.Issue.Id}, but no captured Raft log shows what deleted its chunks";
            context.Evidence.NotTested.Add(new Untested(UntestedReason.NotReached, $"the loss of {name}", why));
        }

        return losses.Count;
    }

    /// <summary>Checks whether a request addresses an S3 object, either as its key or by name in its JSON.</summary>
    private static bool Names(Attempt attempt, string name) =>
        attempt.Key == name || attempt.Invocation.Value.ToString().Contains($"\"{name}\"", StringComparison.Ordinal);

    /// <summary>
    /// Finds objects in the Raft log whose chunks were deleted by a failed upload, before or after their commit.
    /// </summary>
    private static IEnumerable<Loss> FindInReplay(Corrections proof)
    {
        var (log, versions) = (proof.Log, proof.Replay.Requests.SelectMany(request => request.Written).ToList());
        var deleted = versions.FindAll(one =>
            one is { Row.Value: null, Previous: not null } && RowName.Is(one.Row.Key, RowFamily.Chunk));
        foreach (var head in versions.Where(one => one.Row.Value is not null
            && RowKey.Parse(one.Row.Key).Layout?.Shape == KeyShape.Object))
        {
            var (name, span) = (RowName.Of(head.Row).Name, log.SpanOf(head.Writer));
            var upload = RowKey.Parse(head.Row.Key).Rest + RowValues.Member(head.Row, "upload_id");
            if (deleted.Find(one => Is(one, upload) && !(one.Writer.Order > head.Next?.Writer.Order)) is not { } chunk)
                continue;
            var writers = log.OperationOf(chunk.Previous!.Writer) is { } known
                ? [known]
                : log.OperationsOn(head.Row).Where(one => span.Overlaps(one) && Names(one, name));
            var until = head.Next is { } next ? log.SpanOf(next.Writer).Before : long.MaxValue;
            if (writers.FirstOrDefault(IsUnansweredPut) is { } put && proof.Confirm(head.Writer, chunk.Writer))
                yield return new Loss(name, put, span with { Before = until }, IsProven: true);
        }

        static bool Is(RowVersion version, string prefix) =>
            RowKey.Parse(version.Row.Key).Rest.StartsWith(prefix, StringComparison.Ordinal);
    }

    /// <summary>
    /// Infers lost objects from missing-chunk errors in node logs, for use when the Raft log is incomplete.
    /// </summary>
    private static IEnumerable<Loss> FindInOutput(RunEvidence evidence, LoggedWrites log)
    {
        var line = new IssueTrigger(TriggerEvent.Log)
        {
            Line = @"read chunk failed .*object_key=(?<key>\S+) err=""?not found",
        };
        return
            from name in line.FindWindows(evidence).Select(window => window.Key!).Distinct(StringComparer.Ordinal)
            let calls = log.OperationsOn(new Mutation(name, null)).Where(one => Names(one, name)).ToList()
            from put in calls.Where(IsUnansweredPut).Reverse()
            let next = calls.Find(one => one.IsOk && one.Request.Writes && one.Invocation.Index > put.Completion.Index)
            let span = new HistorySpan(put.Invocation.Index, next?.Completion.Index ?? long.MaxValue)
            select new Loss(name, put, span, IsProven: false);
    }

    private sealed record Loss(string Name, Attempt Put, HistorySpan Span, bool IsProven);
}
