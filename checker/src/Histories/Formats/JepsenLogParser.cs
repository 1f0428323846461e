using System.Buffers.Text;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories.Edn;

namespace Elastickv.Jepsen.Checker.Histories.Formats;

/// <summary>
/// Parses Jepsen log lines such as <c>INFO jepsen.util - 0 :invoke :write 3</c> into operations. Other log lines and
/// nemesis events are skipped.
/// </summary>
internal sealed class JepsenLogParser : ILineParser<Operation>
{
    private static readonly byte[][] Types = [":invoke"u8.ToArray(), ":ok"u8.ToArray(), ":fail"u8.ToArray(), ":info"u8.ToArray()];
    private static readonly OperationType[] TypesInOrder = [OperationType.Invoke, OperationType.Ok, OperationType.Fail, OperationType.Info];
    private readonly EdnWords _words = new();

    public Operation? Parse(ReadOnlySpan<byte> line)
    {
        var (type, at) = FindType(line);
        if (at < 0)
            return null;
        var process = line[..at].TrimEnd(" \t"u8);
        process = process[(process.LastIndexOfAny(" \t"u8) + 1)..];
        if (process.EndsWith("nemesis"u8))
            return null;
        if (!Utf8Parser.TryParse(process, out long number, out var length) || length < process.Length || number < 0)
            throw new FormatException(
                $"\"{Encoding.UTF8.GetString(process)}\" before {Encoding.UTF8.GetString(Types[type])} is not a "
                    + "process number");
        var fields = new OperationFields { Type = TypesInOrder[type] };
        fields.SetProcess(number);
        ReadRest(line[(at + Types[type].Length)..], ref fields);
        return fields.ToOperation("the line has no *");
    }

    /// <summary>
    /// Finds the first event type keyword in a line, since a later value or error may contain another.
    /// </summary>
    private static (int Type, int At) FindType(ReadOnlySpan<byte> line)
    {
        var first = (Type: 0, At: -1);
        for (var type = 0; type < Types.Length; type++)
        {
            var at = line.IndexOf(Types[type]);
            if (at > 0 && IsWord(line, at, Types[type].Length))
            {
                first = (type, at);
                line = line[..at];
            }
        }

        return first;
    }

    private static bool IsWord(ReadOnlySpan<byte> line, int at, int length) => IsBlank(line[at - 1]) && (at + length == line.Length || IsBlank(line[at + length]));

    private static bool IsBlank(byte character) => character is (byte)' ' or (byte)'\t';

    private void ReadRest(ReadOnlySpan<byte> rest, ref OperationFields fields)
    {
        _words.Items.Clear();
        var text = new EdnText(rest, _words);
        fields.Function = text.Read().Text;
        try
        {
            if (text.SkipBlank() != 0)
                fields.Value = text.Read();
        }
        catch (FormatException) when (!fields.IsValueJudged)
        {
            fields.Value = OperationValue.Nil;
        }
    }
}
