using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

internal sealed class HistoryJudgeTests
{
    private const string History = """
        {"process":0,"type":"invoke","f":"read","key":"x"}
        {"process":0,"type":"ok","f":"read","key":"x"}

        """;

    [Test]
    public async Task The_check_returns_the_verdict_of_the_model()
    {
        var judgement = await JudgeAsync(HistoryModelCatalogue.Find("register")!, SearchLimits.Default);

        Assert.That((judgement.Report.Result.Verdict, judgement.Events), Is.EqualTo((Verdict.Valid, 2)));
    }

    [Test]
    public async Task A_model_that_ignores_the_time_limit_is_abandoned_with_an_unknown_verdict()
    {
        var judgement = await JudgeHangingAsync(found: null);

        IsUnknown(judgement, "the time limit of 0.5 s while checking, after 2 events");
    }

    [Test]
    public async Task What_was_proven_before_the_time_was_up_stays_proven()
    {
        var judgement = await JudgeHangingAsync(new CheckReport(ResultOf(Verdict.Invalid)));

        Assert.That(judgement.Report.Result.Verdict, Is.EqualTo(Verdict.Invalid));
    }

    [Test]
    // No array can be so long: the runtime says that it is out of memory.
    public async Task A_model_that_runs_out_of_memory_gives_an_unknown_verdict() => IsUnknown(
        await JudgeAsync(new Deciding(() => _ = new byte[int.MaxValue]), new SearchLimits(TimeSpan.FromMinutes(1), 1 << 20)),
        "the memory limit of 1 MiB");

    [Test]
    public async Task Memory_used_by_the_history_is_deducted_from_the_check_budget()
    {
        var check = new Deciding(() => { });
        await JudgeAsync(check, new SearchLimits(TimeSpan.FromMinutes(1), 1 << 10));

        Assert.That(check.Limits.MemoryBytes, Is.Zero);
    }

    [Test]
    public async Task Messages_name_the_configured_limits()
    {
        var check = new Deciding(() => { });
        await JudgeAsync(check, new SearchLimits(TimeSpan.FromMinutes(1), 1L << 30));

        Assert.That((LimitText.OfTime(check.Limits), LimitText.OfMemory(check.Limits)), Is.EqualTo(("the time limit of 60 s", "the memory limit of 1024 MiB")));
    }

    [Test]
    public void A_cancelled_check_throws() => Assert.That(
        () => JudgeAsync(new Deciding(() => { }), SearchLimits.Default, cancellationToken: new CancellationToken(canceled: true)),
        Throws.InstanceOf<OperationCanceledException>());

    [Test]
    public void Malformed_input_throws_to_the_caller() => Assert.That(
        () => JudgeAsync(HistoryModelCatalogue.Find("register")!, SearchLimits.Default, text: "nonsense\n"),
        Throws.InstanceOf<MalformedInputException>());

    [Test]
    public async Task A_model_that_stops_on_cancellation_gives_an_unknown_verdict()
    {
        var judgement = await JudgeAsync(new Deciding(() => throw new OperationCanceledException()), SearchLimits.Default);

        IsUnknown(judgement, "Inconclusive: the check reached the time limit of 60 s while checking, after 2 events.");
        Assert.That(judgement.Report.Result.Findings[0].Kind, Is.EqualTo("gave-up"));
    }

    [Test]
    public async Task Running_out_of_memory_on_any_thread_reports_the_memory_limit() => IsUnknown(
        await JudgeAsync(new Deciding(() => throw new AggregateException(new IOException(), OutOfMemory())), SearchLimits.Default),
        "the memory limit of 1024 MiB");

    [Test]
    public async Task Time_spent_reading_is_deducted_from_the_check_budget()
    {
        var clock = new FakeTimeProvider();
        var check = new Deciding(() => { }) { Take = () => clock.Advance(TimeSpan.FromSeconds(5)) };
        using var input = HistoryInput.Read(new MemoryStream(Encoding.UTF8.GetBytes(History)), "test");
        await new HistoryJudge(check, SearchLimits.Default, clock).JudgeAsync(input, "eventual", CancellationToken.None);

        Assert.That((check.Limits.Time, check.Request?.Consistency), Is.EqualTo((TimeSpan.FromSeconds(50), "eventual")));
    }

    [Test]
    public async Task Running_out_of_memory_while_reading_gives_an_unknown_verdict() => IsUnknown(
        await JudgeAsync(new Deciding(() => { }) { Take = () => throw OutOfMemory() }, SearchLimits.Default), "while reading, after 1 events");

    [Test]
    public async Task Read_progress_is_recorded_every_4096_events()
    {
        var taken = 0;
        var check = new Deciding(() => { }) { Take = () => taken = taken < 4099 ? taken + 1 : throw OutOfMemory() };

        IsUnknown(await JudgeAsync(check, SearchLimits.Default, string.Concat(Enumerable.Repeat(History, 2050))), "while reading, after 4097 events");
    }

    [Test]
    public async Task Background_work_of_the_model_is_cancelled_after_the_check()
    {
        var check = new Deciding(() => { });
        await JudgeAsync(check, SearchLimits.Default);

        Assert.That(check.Stop.IsCancellationRequested, Is.True);
    }

    private static async Task<Judgement> JudgeAsync(IHistoryModel model, SearchLimits limits, string text = History, CancellationToken cancellationToken = default)
    {
        using var input = HistoryInput.Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "test", HistoryFormat.JsonLines);
        return await new HistoryJudge(model, limits, TimeProvider.System).JudgeAsync(input, consistency: null, cancellationToken);
    }

    /// <summary>Judges with a model that never decides. Time passes only once the model has begun.</summary>
    private static async Task<Judgement> JudgeHangingAsync(CheckReport? found)
    {
        var (clock, limits) = (new FakeTimeProvider(), new SearchLimits(TimeSpan.FromMilliseconds(500), 1 << 20));
        var begun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var end = new TaskCompletionSource();
        using var text = new MemoryStream(Encoding.UTF8.GetBytes(History));
        using var input = HistoryInput.Read(text, "test", HistoryFormat.JsonLines);
        var judging = new HistoryJudge(new Deciding(Hang) { Found = found }, limits, clock)
            .JudgeAsync(input, consistency: null, CancellationToken.None);
        await begun.Task;
        while (!judging.IsCompleted)
        {
            clock.Advance(limits.Time);
            await Task.Yield();
        }

        end.SetResult();
        return await judging;

        void Hang()
        {
            begun.SetResult();
            end.Task.Wait();
        }
    }

    private static void IsUnknown(Judgement judgement, string reason) => Assert.Multiple(() =>
    {
        Assert.That(judgement.Report.Result.Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(judgement.Report.Result.Findings.Single().Message, Does.Contain(reason));
    });

    private static CheckResult ResultOf(Verdict verdict) => new("deciding", verdict, [], ImmutableSortedDictionary<string, long>.Empty);

    /// <summary>A model whose decision is whatever the test says.</summary>
    private sealed class Deciding(Action decide) : IHistoryModel, IHistoryCheck
    {
        public string Name => "deciding";

        public string Summary => "";

        public IReadOnlyList<string> Consistencies => [];

        public CheckReport? Found { get; init; }

        public SearchLimits Limits { get; private set; } = SearchLimits.Default;

        public Action? Take { get; init; }

        public CancellationToken Stop { get; private set; }

        public CheckRequest? Request { get; private set; }

        public IHistoryCheck Begin(CheckRequest request)
        {
            Request = request;
            return this;
        }

        public void Add(Operation operation) => Take?.Invoke();

        public CheckReport Decide(SearchLimits limits, CancellationToken cancellationToken)
        {
            (Limits, Stop) = (limits, cancellationToken);
            decide();
            return new CheckReport(ResultOf(Verdict.Valid));
        }
    }

    private static Exception OutOfMemory() => new InsufficientMemoryException();
}
