using System.Runtime;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tools.Checks;

/// <summary>Runs <c>check</c>: checks history files against a model and prints the results.</summary>
internal static class CheckRun
{
    private const string OrderRemedy =
        "each process must complete an operation, with the same micro-operations, before it invokes the next; check "
        + "that the file is complete, in order and meant for this model.";

    public static async Task<int> RunAsync(CheckOrder order, TextWriter output, CancellationToken stop)
    {
        using var ceiling = new MemoryCeiling(order.Limits.MemoryBytes);

        // Pauses do not matter here, and concurrent GC would take a core from the check.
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
            output.WriteLine(CheckReportJson.Of(order, file, input, judgement));
        else
            new CheckReportText(order, file, input, judgement).Write(output);
        if (order.Svg is not null && judgement.Report.Explanation?.Svg is { } picture)
            await WritePictureAsync(order, picture, output);
        return ExitCode.Of(judgement.Report.Result.Verdict);
    }

    /// <summary>
    /// Checks one of several files and prints a one-line result. Bad input does not stop the other files.
    /// </summary>
    private static async Task<int> RunOneOfManyAsync(CheckOrder order, string file, TextWriter output, CancellationToken stop)
    {
        try
        {
            using var input = Open(order, file);
            var judgement = await JudgeAsync(order, file, input, stop);
            var result = judgement.Report.Result;
            var reason = result.Findings.IsEmpty ? "" : $"  {result.Findings[0].Kind}: {result.Findings[0].Text}";
            output.WriteLine(
                order.IsJson
                    ? CheckReportJson.Of(order, file, input, judgement)
                    : PrintableText.Of($"{VerdictName.Of(result.Verdict),-9} {file}{reason}"));
            return ExitCode.Of(result.Verdict);
        }
        catch (BadInputException e)
        {
            output.WriteLine(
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
    /// Checks a history in timestamp order and, if different, in line order. Conflicting verdicts give unknown, since
    /// either order may be wrong (several clocks, or concatenated files).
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

    /// <summary>Checks the history in line order. Returns null if it is malformed in that order.</summary>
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
            return await new HistoryJudge(order.Model, order.Limits, TimeProvider.System).JudgeAsync(input, order.Request with { ClocksUntil = ClockRecord.FindFirstClockChange(file) }, stop);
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
            throw new BadInputException($"{file}: {e.Message}: {e.Remedy ?? OrderRemedy}", e);
        }
        catch (Exception e) when (ModelFailedException.In(e) is { } failure)
        {
            throw new BadInputException($"{file}: {failure.Message}.", e);
        }
    }

    /// <summary>
    /// Checks whether a parse error suggests the wrong <c>--format</c>, rather than just a bad field.
    /// </summary>
    private static bool MayBeOtherFormat(MalformedInputException error, HistoryInput input) => error.Line > 0
        && !error.Reason.Contains("--rename-field", StringComparison.Ordinal)
        && !(input.Format == HistoryFormat.JsonLines && error.InnerException is FormatException);

    /// <summary>Writes the SVG diagram. A write failure does not affect the verdict.</summary>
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
            output.WriteLine($"picture   {PrintableText.Of(result)}");
    }
}
