using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Lives.Review;

/// <summary>A change in what a status call reports, named as the admin table names it, whatever the step.</summary>
/// <param name="Subject">The protocol and the call.</param>
/// <param name="Item">The field, and how it changes.</param>
internal sealed record ReportedField(string Subject, string Item)
{
    /// <summary>Returns null if the fact is not one field's, or is a key that differs from the sidecar's.</summary>
    /// <param name="old">The base's fact; empty if it is gained.</param>
    /// <param name="now">The candidate's fact; empty if it is lost.</param>
    public static ReportedField? Find(LifeTrial trial, string field, string old, string now)
    {
        var values = field is LifeOutcome.Report or LifeOutcome.Answer ? Read(old is "" ? now : old) : [];
        if (values is not [var fact, ..])
            return null;
        var items = FieldItems.List(Collect(trial.Base!), Collect(trial.Candidate), _ => false);
        var item = string.Join(" and ", items.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));

        // Losing a key that is in use is another change than losing an old one.
        var isActive = now is "" && fact.Name == StatusFields.Keys
            && trial.Base![field].SelectMany(Read).Any(one => one.Call == fact.Call
                && one.Name is StatusFields.StorageKey or StatusFields.RaftKey && $"{one.Value}" == fact.Key);
        return item is ""
            ? null
            : new($"admin {StatusFields.Service}.{fact.Call}", isActive ? $"{item} in use" : item);

        // Rebuilds the fields of the reply that this fact is about.
        JsonObject Collect(LifeOutcome side)
        {
            var reply = new JsonObject();
            foreach (var one in trial.ListCompared(side, field).SelectMany(Read)
                .Where(one => one.Call == fact.Call && values.Exists(own => own.Name == one.Name)))
            {
                var parent = one.Key is null ? reply : reply[one.Name] ??= new JsonObject();
                parent[one.Key ?? one.Name] = one.Value;
            }

            return reply;
        }
    }

    /// <summary>Turns a fact of a step's outcome back into the values of a reply.</summary>
    private static List<(string Call, string Name, string? Key, JsonNode Value)> Read(string fact)
    {
        var (call, text) = LifeViolations.Split(fact);
        return (call.Split([' ', ',', '[', ']'], StringSplitOptions.RemoveEmptyEntries), text.Split(' ')) switch
        {
            (["epochs", .. var pairs], [""]) => [.. pairs.Chunk(2).Select(pair =>
                (StatusFields.Resync, StatusFields.Registry, (string?)pair[0], (JsonNode)pair[^1]))],
            ([_], ["key", var id]) => [(call, StatusFields.Keys, id, true)],
            ([_], ["key", var id, "at", "epoch", var epoch]) => [(call, StatusFields.Registry, id, epoch)],
            ([_], ["epoch", var epoch]) => [(call, StatusFields.Epoch, null, epoch)],
            ([_], ["active:", _, var storage, _, _, var raft]) =>
                [(call, StatusFields.StorageKey, null, storage), (call, StatusFields.RaftKey, null, raft)],
            ([_], ["capable:", var flag]) => [(call, StatusFields.Capable, null, flag == bool.TrueString)],
            ([_], [.., "sidecar:", var flag]) => [(call, StatusFields.HasSidecar, null, flag == bool.TrueString)],
            ([_], [_, "envelope:", var flag]) => [(call, StatusFields.StorageEnvelope, null, flag == bool.TrueString)],
            _ => [],
        };
    }
}
