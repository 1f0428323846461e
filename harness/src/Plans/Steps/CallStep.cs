using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>A step that calls a gRPC method discovered through server reflection.</summary>
internal sealed partial record CallStep : ActionStep
{
    /// <summary>The method to call, as <c>Service.Method</c>.</summary>
    public required string Call { get; init; }

    public JsonObject? With { get; init; }

    /// <summary>A regular expression. The call is repeated until its reply or its error matches.</summary>
    public string? Until { get; init; }

    /// <summary>Finds <c>"${STEP.FIELD}"</c> in a request, which stands for a field of an earlier reply.</summary>
    [GeneratedRegex("""
        "\$\{(?<step>[^."}]+)\.(?<path>[^"}]+)\}"
        """, RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    internal static partial Regex Reference { get; }

    internal override string Title => $"the call {Call}";

    internal string Request => With?.ToJsonString() ?? "{}";

    internal Regex? CompileUntil() =>
        Until is null ? null : new(Until, RegexOptions.NonBacktracking, TimeSpan.FromMinutes(1));
}
