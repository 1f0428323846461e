using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>Sorts errors by their words, and so also those that <see cref="ErrorTexts"/> does not list.</summary>
internal static partial class ErrorWords
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const int Timeout = 60_000;

    /// <summary>
    /// Matches the standard codes of AWS, gRPC and Redis that blame the request or claim something about the data.
    /// </summary>
    [GeneratedRegex(
        @"^([\w.]+\.)?(NotFound|NonExistentQueue|(NoSuch|Invalid|Malformed|EntityToo|BucketAlready)\w+|BadDigest"
            + "|BucketNotEmpty|Queue(DoesNotExist|NameExists|AlreadyExists)"
            + "|Resource(NotFound|InUse)Exception|MissingParameter|ReceiptHandleIsInvalid|MessageNotInflight"
            + "|(ConditionalCheckFailed|IdempotentParameterMismatch|UnknownOperation)Exception|PreconditionFailed"
            + "|AccessDenied(Exception)?|NotImplemented|Unimplemented|UnsupportedOperation)(: |$)"
            + "|^(WRONGTYPE|NOAUTH|ERR (un(supported|known) command|syntax|wrong number|value is not|no such key))",
        Options,
        Timeout)]
    public static partial Regex Rejection { get; }

    /// <summary>Matches the rejections that a history can confirm. The name of the group says which it is.</summary>
    [GeneratedRegex(
        "^(?<command>ERR un(supported|known) command )|^(?<object>NoSuchKey: )|^(?<part>EntityTooSmall: )"
            + "|^(?<receipt>(ReceiptHandleIsInvalid|InvalidReceiptHandle|MessageNotInflight): "
            + "|InvalidParameterValue: The receipt handle has expired)|(?<deltas>delta scan truncated)",
        Options,
        Timeout)]
    public static partial Regex CheckableRejection { get; }

    /// <summary>Matches a refusal, in any protocol, that a later try may not get.</summary>
    [GeneratedRegex(@"\bBUSY\b|write conflict|txn locked|""SlowDown""", Options, Timeout)]
    public static partial Regex Contention { get; }

    [GeneratedRegex(
        "deadline|timed? ?out|cancel|leader|exhausted|retry|dropped|outcome ?unknown|fence unavailable",
        RegexOptions.IgnoreCase,
        Timeout)]
    public static partial Regex Overload { get; }

    [GeneratedRegex(
        @"\b(unsupported|unknown) command\b|UnknownOperationException|flag provided but not defined"
            + @"|""(Unimplemented|NotImplemented|InvalidAction|unsupported operation)""",
        Options,
        Timeout)]
    public static partial Regex Unsupported { get; }
}
