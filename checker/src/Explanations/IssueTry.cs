using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Defines what counts as one chance for a known bug to occur, to decide whether it is gone. Needed if the issue's
/// own triggers are missing or too broad.
/// </summary>
internal sealed record IssueTry
{
    /// <summary>A regular expression for a completed operation: its type, function, value and error.</summary>
    public string? Operation { get; init; }

    /// <summary>The commands of which a matching operation must send one; empty for any.</summary>
    public ImmutableArray<string> Commands { get; init; } = [];

    /// <summary>The event that counts as a reproduction attempt.</summary>
    public IssueTrigger? When { get; init; }

    /// <summary>An event that must precede the attempt, with no possibly committed write in between.</summary>
    public IssueTrigger? NoWriteSince { get; init; }

    /// <inheritdoc cref="IssueExplanation.Validate"/>
    public void Validate(Func<TriggerEvent, IReadOnlyCollection<string>> namesOf)
    {
        Parameters.Require(
            Operation is null ? When is not null : When is null && NoWriteSince is null,
            "\"try\" takes either \"operation\", or \"when\" with an optional \"no-write-since\"");
        Parameters.CheckTexts(Commands, "commands");
        Parameters.Require(
            Operation is not null || Commands.IsEmpty, "\"commands\" of a \"try\" need its \"operation\"");
        Parameters.CheckPattern(Operation, "operation");
        foreach (var trigger in IssueTrigger.Flatten(When).Concat(IssueTrigger.Flatten(NoWriteSince)))
            trigger.Validate(namesOf);
    }

    internal int Count(RunEvidence evidence)
    {
        if (When is null)
        {
            return evidence.Attempts.Count(attempt => attempt.Sends(Commands)
                && Parameters.Matches(Operation, Format(attempt.Completion)));
        }

        var earlier = NoWriteSince?.FindWindows(evidence);
        var writes =
            evidence.Attempts.Where(one => one.Request.Writes && one.Completion.Type != OperationType.Fail).ToList();
        return When.FindWindows(evidence).Count(window => earlier is null || earlier.Exists(since =>
            since.End <= window.Begin
            && !writes.Exists(write => write.Completion.Time > since.Begin && write.Invocation.Time < window.Begin)));
    }

    private static string Format(Operation done) =>
        $"{Encoding.UTF8.GetString(OperationTypeName.Of(done.Type))} {done.Function} {done.Value} {done.Error}";
}
