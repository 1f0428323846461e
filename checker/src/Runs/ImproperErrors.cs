using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Picks out the errors that a correct node does not keep giving. Proper answers are Redis codes other than
/// <c>ERR</c> (such as <c>BUSY</c> and <c>NOTLEADER</c>), AWS codes that blame the request, and everything about
/// leadership, conflicts, load and time, since a slow or busy node is still correct.
/// </summary>
internal static partial class ImproperErrors
{
    private const RegexOptions Options = RegexOptions.ExplicitCapture;
    private const int Timeout = 60_000;

    /// <summary>Returns the signature of an operation's error; null if it has none, or a proper one.</summary>
    public static string? SignatureOf(Operation operation)
    {
        // A drain is a loop in the client, which also fails for reasons of its own.
        if (operation.Error is not { } error || operation.Function == FunctionName.Drain)
            return null;
        if (error.StartsWith(OwnWords.NotSent, StringComparison.Ordinal) || error.StartsWith(OwnWords.NoAnswer, StringComparison.Ordinal))
            return null;
        if (error.StartsWith(OwnWords.ForeignReply, StringComparison.Ordinal))
            return null;
        if (InTransaction().Match(error) is { Success: true } first)
            error = first.Groups["error"].Value;
        if (!ServerError().IsMatch(error) || Proper().IsMatch(ErrorSignature.Innermost(error)))
            return null;
        return ErrorSignature.Of(error) is { Length: > 0 } signature ? signature : null;
    }

    /// <summary>The first error in a quoted reply to EXEC, which is a list of replies.</summary>
    [GeneratedRegex(@"\[-(?<error>.*?)(, -|\]$)", Options, Timeout)]
    private static partial Regex InTransaction();

    /// <summary>Redis's generic code, a bare Go error, or an AWS code that blames the server.</summary>
    [GeneratedRegex(@"^(ERR |[a-z]|\w*(Internal|Unavailable)\w*: )", Options, Timeout)]
    private static partial Regex ServerError();

    [GeneratedRegex(
        @"leader|timeout|timed out|deadline|cancel|conflict|retry limit|locked|busy|overload|too many|max\w* (number of )?(clients|connections)"
        + @"|connection (refused|reset|closed)|broken pipe|\bEOF\b|un(supported|known) command|syntax error|wrong number of arguments",
        Options | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        Timeout)]
    private static partial Regex Proper();
}
