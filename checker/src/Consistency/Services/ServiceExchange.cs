using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>A request with its reply, which is null if the outcome is unknown.</summary>
internal sealed record ServiceExchange(string Operation, JsonObject Request, JsonObject? Reply)
{
    public const int MaxText = 400;

    /// <summary>The request's index in its operation.</summary>
    public int Position { get; init; }

    public bool IsRefused => Reply?[ServiceHistory.ErrorMember] is not null;

    /// <exception cref="FormatException">It is not a step of <see cref="ServiceHistory"/>.</exception>
    public static ServiceExchange Parse(OperationValue step, bool isAnswered) =>
        step.Items is [{ Text: { } operation }, { Text: { } request }, var reply]
            ? new ServiceExchange(
                operation, JsonNode.Parse(request).Members(), isAnswered
                    ? JsonNode.Parse(reply.Text ?? "").Members()
                    : null)
            : throw new FormatException("a step has an operation, a request and a reply");

    /// <summary>Formats JSON without quotes, for messages.</summary>
    public static string Show(JsonObject? json) =>
        json is null ? "?" : ServiceHistory.Format(json).Text!.Replace("\"", "", StringComparison.Ordinal);

    public static string Abridge(JsonObject? json) =>
        Show(json) is var text && text.Length <= MaxText ? text : $"{text.AsSpan(0, MaxText)}…";

    public override string ToString() => $"{Operation} {Abridge(Request)}";
}
