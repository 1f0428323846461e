using System.Runtime;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tools.Checks;

/// <summary>One check from its files to its exit code.</summary>
internal static class CheckRun
{
    private const string OrderRemedy =
        "each process must complete an operation, with the same micro-operations, before it invokes the next; check "
        + "that the file is complete, in order and meant for this model.";

    public static async Task<int> RunAsync(CheckOrder order, TextWriter output, CancellationToken stop)
    {
        using var ceiling = new MemoryCeiling(order.Limits.MemoryBytes);

        // Nobody waits for an answer in between: collections beside the work would only take a processor from it.
        GCSettings.LatencyMode = GCLatencyMode.Batch;
        if (order.Files.Count == 1)
            return await RunOneAsync(order, order.Files[0], output, stop);
        var codes = new HashSet<int>();
        var brief = order with { Request = order.Request with { Explains = order.IsJson } };
        foreach (var file in order.Files)
            codes.Add(await RunOneOfManyAsync(brief, file, output, stop));
        return new[] { ExitCode.Invalid, ExitCode.BadInput, ExitCode.Unknown }.FirstOrDefault(codes.Contains, ExitCode.Valid);
    }

    private static async Task<int> RunOneAsync(CheckOrder order, string file, TextWriter output, CancellationToken stop)
    {
        using var input = Open(order, file);
        var judgement = await JudgeAsync(order, file, input, stop);
        if (order.IsJson)
            await output.WriteLineAsync(CheckReportJson.Of(order, file, input, judgement));
        else
            await new CheckReportText(order, file, input, judgement).WriteAsync(output);
        if (order.Svg is not null && judgement.Report.Explanation?.Svg is { } picture)
            await WritePictureAsync(order, picture, output);
        return ExitCode.Of(judgement.Report.Result.Verdict);
    }

    /// <summary>A line for each file; one that cannot be read does not keep the others from being judged.</summary>
    private static async Task<int> RunOneOfManyAsync(CheckOrder order, string file, TextWriter output, CancellationToken stop)
    {
        try
        {
            using var input = Open(order, file);
            var judgement = await JudgeAsync(order, file, input, stop);
            var result = judgement.Report.Result;
            var reason = result.Findings.IsEmpty ? "" : $"  {result.Findings[0].Kind}: {result.Findings[0].Text}";
            await output.WriteLineAsync(
                order.IsJson
                    ? CheckReportJson.Of(order, file, input, judgement)
                    : PrintableText.Of($"{VerdictName.Of(result.Verdict),-9} {file}{reason}"));
            return ExitCode.Of(result.Verdict);
        }
        catch (BadInputException e)
        {
            await output.WriteLineAsync(
                order.IsJson
                    ? CheckReportJson.OfBadInput(file, e.Message)
                    : PrintableText.Of($"{"bad input",-9} {e.Message}"));
            return ExitCode.BadInput;
        }
    }

    private static HistoryInput Open(CheckOrder order, string file)
    {
        try
        {
            MixedRun.Refuse(file, order.Model);
            var input = HistoryInput.Open(file, order.Format, independence: order.Independence);
            input.TrustsLineOrder = order.TrustsLineOrder;
            input.Renames = order.Renames;
            return input;
        }
        catch (MalformedInputException e)
        {
            throw new BadInputException(
                File.Exists(file)
                    ? $"{e.Message}."
                    : $"{e.Message}: pass a history file, for example store/latest/histories/registers.jsonl.",
                e);
        }
    }

    /// <summary>
    /// Times that contradict the lines may come from several clocks, or the lines from several files. Nothing in the
    /// history tells which, so a verdict must hold for both orders.
    /// </summary>
    private static async Task<Judgement> JudgeAsync(CheckOrder order, string file, HistoryInput input, CancellationToken stop)
    {
        var judgement = await JudgeOnceAsync(order, file, input, stop);
        var result = judgement.Report.Result;
        if (!input.IsSorted || order.TrustsTimeOrder || result.Verdict == Verdict.Unknown)
            return judgement;
        var left = order.Limits.Time - judgement.ParseTime - judgement.CheckTime;
        var limits = order.Limits with { Time = left > TimeSpan.Zero ? left : TimeSpan.Zero };
        var byLine = await JudgeByLineAsync(order with { TrustsLineOrder = true, Limits = limits }, file, stop);
        if (byLine is not { } other || other == result.Verdict)
            return judgement;
        var doubt = new Finding(
            HistoryKinds.OrderUnclear,
            $"The history is {VerdictName.Of(other)} in the order of its lines, but {VerdictName.Of(result.Verdict)} by "
                + "time or index. Pass --line-order if the times come from several clocks, or else --time-order.");
        return judgement with { Report = new CheckReport(result with { Verdict = Verdict.Unknown, Findings = [doubt] }) };
    }

    /// <summary>Returns null if the lines cannot be a history in their own order.</summary>
    private static async Task<Verdict?> JudgeByLineAsync(CheckOrder order, string file, CancellationToken stop)
    {
        using var input = Open(order, file);
        try
        {
            return (await JudgeOnceAsync(order, file, input, stop)).Report.Result.Verdict;
        }
        catch (BadInputException)
        {
            return null;
        }
    }

    private static async Task<Judgement> JudgeOnceAsync(
        CheckOrder order, string file, HistoryInput input, CancellationToken stop)
    {
        try
        {
            return await new HistoryJudge(order.Model, order.Limits, TimeProvider.System).JudgeAsync(input, order.Request with { ClocksUntil = ClockRecord.Beside(file) }, stop);
        }
        catch (MalformedInputException e) when (e.InnerException is MalformedHistoryException)
        {
            throw new BadInputException($"{e.Message}: {OrderRemedy}", e);
        }
        catch (MalformedInputException e) when (MayBeOtherFormat(e, input))
        {
            throw new BadInputException(
                $"{e.Message}. The file was read as {FormatNames.NameOf(input.Format)}; if that is wrong, set "
                + "--format.",
                e);
        }
        catch (MalformedInputException e)
        {
            throw new BadInputException($"{e.Message}.", e);
        }
        catch (MalformedHistoryException e)
        {
            throw new BadInputException($"{file}: {e.Message}: {OrderRemedy}", e);
        }
        catch (Exception e) when (ModelFailedException.In(e) is { } failure)
        {
            throw new BadInputException($"{file}: {failure.Message}.", e);
        }
    }

    /// <summary>A line of JSON with a wrong field is still JSON.</summary>
    private static bool MayBeOtherFormat(MalformedInputException error, HistoryInput input) => error.Line > 0
        && !error.Reason.Contains("--rename-field", StringComparison.Ordinal)
        && !(input.Format == HistoryFormat.JsonLines && error.InnerException is FormatException);

    /// <summary>The verdict stands, whether there is a picture of it or not.</summary>
    private static async Task WritePictureAsync(CheckOrder order, string picture, TextWriter output)
    {
        string result;
        try
        {
            await File.WriteAllTextAsync(order.Svg!, picture, CancellationToken.None);
            result = order.Svg!;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            result = $"--svg {order.Svg} cannot be written: {e.Message}";
        }

        if (!order.IsJson)
            await output.WriteLineAsync($"picture   {PrintableText.Of(result)}");
    }
}
