using System.Text.Json;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>Classifies <see cref="Failure"/> values and converts them to and from their names in a history.</summary>
internal static class Failures
{
    private static readonly string[] Names =
        Array.ConvertAll(Enum.GetNames<Failure>(), JsonNamingPolicy.KebabCaseLower.ConvertName);

    public static bool IsUnsent(this Failure? failure) =>
        failure is Failure.NotSent or Failure.ClosedWhileIdle or Failure.NotSentInTime;

    public static bool IsUnanswered(this Failure? failure) => failure is Failure.Lost or Failure.TimedOut;

    public static bool IsWrongReply(this Failure? failure) => failure is Failure.WrongReply or Failure.ForeignReply;

    public static string Format(Failure failure) => Names[(int)failure];

    /// <summary>
    /// Parses a kebab-case failure name. Returns null if it is unknown, since other tools may use the field
    /// differently.
    /// </summary>
    public static Failure? Parse(string? name) => Array.IndexOf(Names, name) is >= 0 and var at ? (Failure)at : null;
}
