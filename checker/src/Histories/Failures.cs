using System.Text.Json;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>The classes of <see cref="Failure"/>, and its names in a history.</summary>
internal static class Failures
{
    private static readonly string[] Names =
        Array.ConvertAll(Enum.GetNames<Failure>(), JsonNamingPolicy.KebabCaseLower.ConvertName);

    public static bool IsUnsent(this Failure? failure) =>
        failure is Failure.NotSent or Failure.ClosedWhileIdle or Failure.NotSentInTime;

    public static bool IsUnanswered(this Failure? failure) => failure is Failure.Lost or Failure.TimedOut;

    public static bool IsWrongReply(this Failure? failure) => failure is Failure.WrongReply or Failure.ForeignReply;

    public static string Format(Failure failure) => Names[(int)failure];

    /// <summary>Null for any other name: a history from another tool may have a field of its own there.</summary>
    public static Failure? Parse(string? name) => Array.IndexOf(Names, name) is >= 0 and var at ? (Failure)at : null;
}
