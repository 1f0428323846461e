using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Rules;

/// <summary>A run with an edited reply stays valid only if it is listed here, and for the listed reason.</summary>
internal sealed class EditedReplyTests
{
    private const string Allowed = "the model allows the reply";
    private const string Corrected = "the model allows the reply once other requests are corrected";
    private const string Excused = "the request is excused", Loose = "its key is checked loosely";

    /// <summary>Model-labelled. It is no snapshot, so that a wider rule needs a deliberate change here.</summary>
    private static readonly (string Rule, string Edits, string Reason)[] Lawful =
    [
        ("lock-hidden", "more#5", Allowed),
        ("other-group", "more#2", Allowed),
        ("prepare-skipped", "empty#9", Allowed),
        ("skipped-pop", "empty#4 empty#5", Allowed),
        ("skipped-set", "empty#3", Allowed),
        ("torn-read", "more#4", Allowed),
        ("append", "empty#15", Corrected),
        ("forward", "empty#10", Corrected),
        ("late-appends", "empty#11 empty#33", Corrected),
        ("late-groups", "empty#4", Loose),
        ("lock-aborted", "empty#3 empty#5 more#5", Loose),
        ("lock-hidden", "empty#4", Loose),
        ("setex", "empty#5 empty#17 empty#29 more#5", Loose),
        ("unchecked-prepare", "empty#3", Loose),
        ("member", "empty#25 empty#27 empty#29 empty#31 empty#34 empty#37 empty#39 empty#42 empty#43", Excused),
        ("member", "more#25 more#27 more#29 more#31 more#34 more#37 more#39 more#42 more#43", Excused),
        ("mixed-items", "empty#53 empty#55 empty#58 empty#59", Excused),
        ("repeated-push", "empty#2 more#2", Excused),
        ("score", "empty#6 empty#23 empty#53 empty#67 empty#84 empty#119 empty#155", Excused),
        ("score", "more#6 more#23 more#53 more#67 more#84 more#119 more#155", Excused),
    ];

    private static readonly Dictionary<string, Rule> Table = LogRules.All.Concat(TimelineRules.All)
        .Where(rule => !rule.IsSlow).ToDictionary(rule => rule.Name, StringComparer.Ordinal);

    private static IEnumerable<string> Names =>
        Table.Keys.Union(Lawful.Select(row => row.Rule), StringComparer.Ordinal);

    [TestCaseSource(nameof(Names))]
    public void An_edited_reply_is_valid_only_for_its_listed_reason(string name)
    {
        var (rule, run) = (Table[name], Table[name].Create(true));
        var accepted =
            from edit in RunEdits.OfReplies(run)
            let reason = FindReason(rule, edit.Run, edit.Run.History.Except(run.History).Single())
            where reason is not null
            select $"{edit.Name}: {reason}";

        Assert.That(accepted.ToList(), Is.EquivalentTo(Lawful.Where(row => row.Rule == name)
            .SelectMany(row => row.Edits.Split(' '), (row, edit) => $"{edit}: {row.Reason}")));
    }

    /// <summary>Null if the run is not valid.</summary>
    private static string? FindReason(Rule rule, RunRecord run, Operation reply)
    {
        var spy = new Spy();
        if (Rule.Decide(rule.Check(run, [rule.Entry, spy])) != Verdict.Valid)
            return null;
        var evidence = spy.Context!.Evidence;
        var sent = evidence.Attempts.Single(one => one.Completion.Index == reply.Index).Invocation;
        var isBlamed = spy.Context.Explained.Exists(finding =>
            finding is { Step: not null, Operations: [var at] } && (at == sent.Index || at == reply.Index));
        var isSetAside = evidence.History.Weakened.Contains(reply.Index) || evidence.History[reply.Index] != reply;
        return Passes(run) ? Allowed
            : evidence.LooselyChecked.Contains(reply.Index) ? Loose
            : isBlamed || isSetAside ? Excused
            : Passes(evidence.History.ApplyTo(run)) ? Corrected
            : "no reason";

        bool Passes(RunRecord record) => rule.Checkers[0].Check(record, default).Verdict == Verdict.Valid;
    }

    /// <summary>Explains nothing, and keeps what the other explanations of its issue recorded.</summary>
    private sealed record Spy : IssueExplanation
    {
        public ExplanationContext? Context { get; private set; }

        internal override ExplanationStage Stage => ExplanationStage.Excuse;

        internal override void Apply(ExplanationContext context) => Context = context;
    }
}
