using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Decides one round of a request file from its replies. See <see cref="RequestTrial"/>.</summary>
internal sealed class RequestRound(
    RequestFile file, string space, KnownIssue? bug, IReadOnlySet<string>? otherBugs, IReadOnlyList<KnownIssue> open)
{
    private const int MaxReply = 300, MaxLines = 60;
    private const string AnyError = """{"error":""}""";

    private readonly List<string> _lines = [];
    private readonly List<(Life Life, LifeOutcome Outcome)> _steps = [];
    private readonly LifeCheck _check = new(open);
    private readonly Symptoms? _symptoms = bug is null || PlainReproductions.Includes(bug) ? null : new(bug, file);

    // A file that a comparison wrote has the replies of its base, right or not.
    private readonly RoundModel? _model =
        otherBugs is null || file.Rows.Exists(row => row.IsExact) ? null : new(space, otherBugs);

    private bool _hasRaced = true;
    private FailedLife? _unnamed;

    /// <summary>The number of lines up to the end of the first turn of the latest <c>repeat</c>.</summary>
    private int _firstTurnEnd;

    public string Space => space;

    /// <summary>Whether another round would not help: a node is lost, or a life cannot reach its subject.</summary>
    public bool IsFinal { get; private set; }

    /// <summary>Whether a request that raced no other has failed with an error that load does not explain.</summary>
    public bool HasOddError { get; private set; }

    /// <summary>The errors that passed without being named by their rows.</summary>
    public List<string> Refusals => _check.Refusals;

    /// <summary>Shortens a long request transcript by omitting its middle lines.</summary>
    public static List<string> Shorten(List<string> lines) => lines.Count <= MaxLines
        ? lines
        : [.. lines.Take(MaxLines / 2), $"... {lines.Count - MaxLines} more lines", .. lines.TakeLast(MaxLines / 2)];

    /// <summary>Returns the result of the round if this row ends it, and otherwise null.</summary>
    /// <param name="last">The life that the last admin row has extended, and the outcome of its last step.</param>
    public ReproResult? Add(
        RowReply sent, (Life? Life, LifeOutcome? Outcome) last, NodeError? exit, TimeSpan began, TimeSpan ended)
    {
        var (row, reply, step) = (sent.Row, sent.Json, LifeRowText.DescribeStep(sent.Row));
        var outcome = step is null || sent.Lost is not null || ReplyPattern.HasError(reply) ? null : last.Outcome;
        FoldTurns(step is null ? row.Turn : 1);
        _lines.Add($"> {step ?? RequestRow.Fill(row.Text, space)}");
        if (step is not null && last.Life is { } taken)
        {
            _lines[^1] = $"> {taken.Depth}. {step}";
            _steps.RemoveAll(earlier => earlier.Life.Depth >= taken.Depth || earlier.Life.World != taken.World);
            _steps.AddRange(outcome is null ? [] : [(taken, outcome)]);
        }

        IsFinal = exit is not null || sent.Lost is not null;
        if (exit is not null)
            return Label(End(row, Verdict.Invalid, "the node exited", exit.ShortText), _symptoms?.Include(exit));
        if (FindFailedDecryption(sent) is { } error)
        {
            IsFinal = true;
            var failure = End(row, Verdict.Invalid, "the node cannot decrypt", TextLayout.Clip(error, MaxReply));
            return Label(failure, _symptoms?.Shows(LifeViolations.Unreadable));
        }

        if (sent.Lost is { Loss: { } loss, Sent.Name: var name })
        {
            return row.IsWrongLoss(loss)
                ? End(row, Verdict.Invalid, $"{name} got no answer", loss)
                : Abandon(row, $"{name} got no answer", loss);
        }

        _hasRaced &= sent.Overlapped;
        if (row.HalfCloses && ReplyPattern.HasError(reply))
            return Conclude();
        var verdict = row.Check(reply, space);
        if (verdict == Verdict.Invalid)
        {
            var life = outcome is null ? [] : _steps.ConvertAll(one => one.Outcome);
            return Label(DescribeWrong(row, reply, outcome is not null), _symptoms?.Include(row, reply, space, life));
        }

        // A request that may fail can be refused, but a server error or a node that is down is no refusal.
        var takesAnyError = _model is not null && row.Right is [] or [AnyError];
        if (verdict == Verdict.Unknown
            || (takesAnyError && sent.Sides is [[{ IsServerError: true } or { IsError: true, Code: "NotSent" }]]))
        {
            HasOddError = sent.Sides is [[.., { IsError: true, MayBeFromLoad: false, IsUnsent: false } failed]]
                && ErrorTexts.Classify($"{failed.Raw![ReplyJson.Error]}") is null;
            return Abandon(row, "a request failed", Format(reply));
        }

        if (takesAnyError && sent.Sides is [[{ IsError: true } refused]])
            Refusals.Add($"{refused.Sent.Name} was refused: {Format(reply?[ReplyJson.Error])}");
        if (outcome is not null)
            _check.Add(last.Life!, outcome, row.Right);
        _unnamed ??= _check.Unnamed is { } violation ? new([.. _steps], violation) : null;
        _model?.Add(sent, began, ended);
        if (step is null && row.Sides is not [[{ IsSleep: true }]])
            _lines.Add($"  {TextLayout.Clip(Format(reply))}");
        return null;
    }

    /// <summary>Decides a round in which every reply was as expected.</summary>
    public ReproResult Conclude()
    {
        if (_check.Doubt is { } doubt)
        {
            IsFinal = true;
            return DescribeUnnamed()
                ?? new(Verdict.Unknown, $"the life did not reach its subject: {doubt}") { Details = Shorten(_lines) };
        }

        return DescribeContradiction()
            ?? (_hasRaced ? new(Verdict.Valid, "") : new(Verdict.Unknown, "the requests of a race did not overlap"));
    }

    /// <summary>Of a <c>repeat</c>, keeps only the lines of the first turn, before this one is added.</summary>
    private void FoldTurns(int turn)
    {
        if (turn <= 2)
        {
            _firstTurnEnd = _lines.Count;
            return;
        }

        _lines.RemoveRange(_firstTurnEnd, _lines.Count - _firstTurnEnd);
        _lines.Add($"... {TextLayout.Count(turn - 2, "more turn")} of that row");
    }

    /// <summary>Ends a round that cannot go on. What its earlier replies prove still stands.</summary>
    private ReproResult Abandon(RequestRow row, string reason, string actual) =>
        _unnamed is null ? DescribeContradiction() ?? End(row, Verdict.Unknown, reason, actual) : Conclude();

    /// <summary>
    /// Finds a failed decryption that the row does not name. An admin call may give one if its row allows an error.
    /// </summary>
    private string? FindFailedDecryption(RowReply sent)
    {
        var errors = sent.Sides.SelectMany(side => side).Where(reply => reply.FailedDecryption is not null).ToList();
        var row = sent.Row;
        return errors is [] || row.Right.Exists(DecryptionFailures.Matches) || row.IsWrong(sent.Json, space)
            ? null
            : errors.Find(reply => TwinDifference.IsOfClient(row.Protocol, reply.Sent.Operation)
                || row.Check(sent.Json, space) == Verdict.Unknown)?.FailedDecryption;
    }

    private ReproResult? DescribeContradiction()
    {
        if (_model?.FindViolation() is not { } violation)
            return null;
        var result = new ReproResult(Verdict.Invalid, "the replies contradict each other")
        {
            Details = [.. Shorten(_lines), $"The model says: {violation.Message}"],
        };
        return Label(result, _symptoms?.Include(violation));
    }

    private static string Format(JsonNode? reply) => TextLayout.Clip(ReplyJson.Format(reply), MaxReply);

    /// <param name="isSymptom">Null for a file that is no listed bug.</param>
    private static ReproResult Label(ReproResult failure, bool? isSymptom) => isSymptom == false
        ? failure with { IsOtherFailure = true, Reason = $"there is another failure than this bug: {failure.Reason}" }
        : failure;

    /// <summary>Describes a violation of a listed bug's life that no row has checked; null if there is none.</summary>
    private ReproResult? DescribeUnnamed()
    {
        if (_symptoms is null || _unnamed is null)
            return null;
        IsFinal = true;
        return _symptoms.Shows(_unnamed.Violation!) ? _unnamed.ToResult(Verdict.Invalid) : _unnamed.ToOtherFailure();
    }

    private ReproResult DescribeWrong(RequestRow row, JsonNode? reply, bool isStep) =>
        isStep && LifeRowText.DescribeViolations(row, _steps, reply) is { } broken
            ? broken with { Details = [.. Shorten(_lines), .. broken.Details] }
            : End(row, Verdict.Invalid, "a reply was wrong", Format(row.Narrow(reply, space))) with
            {
                Life = isStep ? new(_steps, Violation: null) : null,
            };

    private ReproResult End(RequestRow row, Verdict verdict, string reason, string actual) => new(verdict, reason)
    {
        Details = [.. Shorten(_lines), $"  expected: {RequestRow.Fill(row.Expected, space)}", $"  actual:   {actual}"],
        WrongReply = $"{row.Text} {actual}".Replace(space, "", StringComparison.Ordinal),
    };
}
