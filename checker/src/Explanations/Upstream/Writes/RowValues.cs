using System.Buffers.Binary;
using System.Buffers.Text;
using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>Decodes stored row values into the form that the history uses.</summary>
internal static class RowValues
{
    /// <summary>Returns the counter value, account balance or sorted-set score in a row; otherwise null.</summary>
    public static long? NumberIn(Mutation row)
    {
        if (RowName.Of(row).Family == RowFamily.Score)
            return BinaryPrimitives.TryReadDoubleBigEndian(row.Value, out var score) ? (long)score : null;
        return StringValue.TryValue(row.Value, out var text) && Utf8Parser.TryParse(text, out long number, out _)
            ? number
            : null;
    }

    /// <summary>
    /// Reads a string property from an SQS row's JSON. Escapes are not decoded, since the ids and bodies contain none.
    /// </summary>
    public static string Member(Mutation row, string name) =>
        Encoding.Latin1.GetString(row.Value ?? []).Split($"\"{name}\":\"", 2) is [_, var rest]
            ? rest.Split('"', 2)[0]
            : "";

    /// <summary>Returns a row's value, decoding the base64 body if it is an SQS message.</summary>
    public static byte[] ContentOf(Mutation row) =>
        RowName.Of(row).Family == RowFamily.Message && Member(row, "body") is var body && Base64.IsValid(body)
            ? Convert.FromBase64String(body)
            : row.Value ?? [];

    public static OperationValue MemberOf(RowName name) =>
        long.TryParse(name.Part, CultureInfo.InvariantCulture, out var number) ? number : OperationValue.Of(name.Part);

    /// <summary>
    /// Checks whether an operation's function and result match a row change, for values without a canary.
    /// </summary>
    public static bool IsMadeBy(Mutation row, Operation completion)
    {
        var (name, value) = (RowName.Of(row), completion.Value);
        return (name.Family, completion.Function, Puts: row.Value is not null) switch
        {
            (RowFamily.RedisString, FunctionName.Incr, true) => NumberIn(row) is { } sum && value == sum,
            (RowFamily.RedisString, FunctionName.Write, true) =>
                StringValue.TryValue(row.Value, out var text) && value.Text == Encoding.Latin1.GetString(text),
            (RowFamily.RawValue, FunctionName.Write, false) => value.IsNil,
            (RowFamily.Score, FunctionName.Add or FunctionName.Incr, true) =>
                NumberIn(row) is { } score && value == OperationValue.Of(MemberOf(name), score),
            (RowFamily.SetMember or RowFamily.Score, FunctionName.Add or FunctionName.Enqueue, true)
                or (RowFamily.SetMember or RowFamily.Score, FunctionName.Remove or FunctionName.Dequeue, false) =>
                value == MemberOf(name),
            _ => false,
        };
    }
}
