using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>Parses the <c>name=value</c> and <c>name: value</c> fields in the admin CLI's output.</summary>
internal static class CommandOutput
{
    private static readonly string[] Transient = [ErrorTexts.NotLeader, "DeadlineExceeded", "deadline", "Unavailable"];

    /// <summary>
    /// Converts a failed or unparsable command to a probe result: inconclusive for transient errors, otherwise refused.
    /// </summary>
    public static ProbeAnswered DescribeFailure(CommandResult result) => new(
        Transient.Any(word => result.Output.Contains(word, StringComparison.Ordinal))
            ? ProbeResult.Inconclusive
            : ProbeResult.Refused,
        $"exit {result.ExitCode}: {result.Output.ReplaceLineEndings(" ").Trim()}");

    public static ulong? FindNumber(CommandResult result, string name) =>
        ulong.TryParse(Find(result, name), CultureInfo.InvariantCulture, out var number) ? number : null;

    public static string? Find(CommandResult result, string name)
    {
        var pattern = $@"\b{name}(=|: +)(\[(?<value>[^\]]*)|(?<value>\S+))";
        var match = Regex.Match(result.Output, pattern, RegexOptions.ExplicitCapture, TimeSpan.FromMinutes(1));
        return result.ExitCode == 0 && match.Success ? match.Groups["value"].Value : null;
    }

    public static KeysReported? ParseStatus(CommandResult result)
    {
        if (FindNumber(result, "active_storage_id") is not { } storage
            || FindNumber(result, "active_raft_id") is not { } raft
            || FindNumber(result, "raft_envelope_cutover_index") is not { } cutover
            || !bool.TryParse(Find(result, "storage_envelope_active"), out var isActive)
            || Find(result, "wrapped_dek_ids") is not { } list)
        {
            return null;
        }

        var keys = list.Split(' ').Select(id => uint.TryParse(id, CultureInfo.InvariantCulture, out var key) ? key : 0);
        return new(Probes.StatusCommand.Name, (uint)storage, (uint)raft, [.. keys])
        {
            StorageEnvelope = isActive,
            RaftCutover = cutover,
        };
    }
}
