using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Consistency.StoredValues;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>Checks DynamoDB requests on a group of items against their stored rows.</summary>
internal sealed class DynamoRowModel : IRowModel
{
    private const int MaxMixes = 256;

    private readonly Dictionary<RowSet, Rows> _contents = [];
    private readonly Dictionary<byte[], JsonObject> _items = [];
    private readonly DynamoTables _tables;
    private readonly string _circumstance;

    /// <exception cref="NotSupportedException">The model does not cover a request.</exception>
    public DynamoRowModel(IEnumerable<Call> calls, bool hasSeveralGroups)
    {
        var requests = (
            from call in calls
            where call.IsOk || (call.Outcome == OperationType.Info && !call.IsRead)
            from step in (call.Value.Items ?? []).Index()
            select (Call: call, Turn: step.Index, Exchange: ServiceExchange.Parse(step.Item, call.IsOk))).ToList();
        var exchanges = requests.ConvertAll(one => one.Exchange);
        var specification = new DynamoSpecification(exchanges);
        (_tables, _circumstance) = (new DynamoTables(exchanges), hasSeveralGroups ? " with several groups" : "");
        Steps =
        [
            .. from one in requests
               let token = one.Exchange.Request["ClientRequestToken"]
               let isRepeat = token is not null
                   && exchanges.Count(other => JsonNode.DeepEquals(other.Request["ClientRequestToken"], token)) > 1
               from step in specification.Parse(one.Exchange)
               select new Request(
                   this, new ServiceCall(one.Call, one.Exchange, step, TimeRange.Any, "DynamoDB"), one.Turn, isRepeat),
        ];
    }

    public IReadOnlyList<ClientStep> Steps { get; }

    public bool IsInvisible(RowSet before, RowSet after, long time) => Read(before).Equals(Read(after));

    /// <summary>
    /// Removes model state that the node does not store as rows, such as idempotency tokens and deleted-table markers.
    /// </summary>
    private static Rows KeepStored(Rows rows) => rows.Under(DynamoTables.MarkPrefix).Where(mark => mark.Value == 1)
        .Aggregate(rows.Without("\n"), (kept, mark) => kept.With(mark.Key, mark.Value));

    private Rows Read(RowSet stored)
    {
        if (_contents.TryGetValue(stored, out var contents))
            return contents;

        var rows = stored.ClientKeys.SelectMany(owner => stored[owner]).ToList();
        var generations = rows.Where(row => RowName.Is(row.Key, RowFamily.Table))
            .ToDictionary(
                row => RowName.TableOf(row.Key)!, row => StoredItems.ReadGeneration(row.Value), StringComparer.Ordinal);
        contents = generations.Keys.Aggregate(Rows.Empty, (all, name) => all.With(DynamoTables.MarkPrefix + name, 1));
        foreach (var (key, value) in rows)
        {
            if (RowKey.Parse(key) is not { Family: RowFamily.Document, Table: { } name, Rest: var rest }
                || rest.Split('|', 3) is not [_, var generation, _])
                continue;
            var (table, item) =
                (_tables.Find(name), _items.GetValueOrDefault(value) ?? (_items[value] = StoredItems.ReadItem(value)));
            if (!table.IsDeclared || generations.GetValueOrDefault(name) == generation)
                contents = contents.With(table.RowOf(item), DynamoRows.Write(item));
        }

        return _contents[stored] = contents;
    }

    /// <param name="isRepeat">Whether another request has its token, so that it may succeed without any effect.</param>
    private sealed class Request(DynamoRowModel model, ServiceCall call, int turn, bool isRepeat)
        : ClientStep(call.Call, turn)
    {
        public override bool IsReadOnly => call.IsReadOnly;

        public override bool Names(string owner) => true;

        public override StepResult Check(RowSet before, RowSet after, LooseKeys loose)
        {
            var (old, stored) = (model.Read(before), model.Read(after));
            var outcomes = call.Run(old, Call.IsOk, IsAdmitted).ToList();
            if (outcomes.FindAll(one => KeepStored(one.Contents).Equals(stored)) is [var right, ..])
                return new StepResult { Deviations = right.Deviations };
            if (isRepeat && before == after && !call.Exchange.IsRefused)
                return StepResult.Correct;

            if (loose.Views.Count > 0 && FitsMix([old, .. loose.Views.Select(model.Read)], stored))
                return new StepResult { IsApproximate = true };
            var effect = outcomes.Count > 0 ? before == after ? StepEffects.NothingStored : StepEffects.WrongValue
                : before == after && call.Run(KeepTables(old), isAnswered: true, IsAdmitted).Any()
                    ? StepEffects.NotFound
                : StepEffects.WrongReply;
            return new StepResult
            {
                Fault = new WrongStep(call.Exchange.Operation + model._circumstance, effect, () => outcomes.Count == 0
                    ? call.Describe(old).Message
                    : $"It succeeded, and the store then held {CallText.Shorten(PrintableText.Of(stored.ToString()))}."),
                WrongReplies = outcomes.Count == 0 ? [0] : [],
                HasWrongRows = outcomes.Count > 0
                    || !call.Run(old, isAnswered: false, IsAdmitted)
                        .Any(one => KeepStored(one.Contents).Equals(stored)),
            };
        }

        public override string ToString() => call.Exchange.ToString();

        private static bool IsAdmitted(Deviation deviation) => deviation.Standing == Standing.Violation;

        private static Rows KeepTables(Rows rows) =>
            rows.Under(DynamoTables.MarkPrefix).Aggregate(Rows.Empty, (kept, mark) => kept.With(mark.Key, mark.Value));

        /// <summary>
        /// Checks whether the request's result can be explained by reading each item from a different snapshot.
        /// </summary>
        private bool FitsMix(List<Rows> views, Rows stored)
        {
            var mixes = NamesIn(views).Aggregate(views.Take(1), (all, name) => all
                .SelectMany(_ => views, (mix, view) => mix.With(name, view[name])).Distinct().Take(MaxMixes));
            return mixes.SelectMany(mix => call.Run(mix, Call.IsOk, IsAdmitted)).Select(one => KeepStored(one.Contents))
                .Any(left => NamesIn([left, stored]).All(
                    name => left[name] == stored[name] || (IsHeld(name, left) && IsHeld(name, stored))));

            bool IsHeld(string name, Rows rows) => views.Exists(view => view[name] == rows[name]);

            static IEnumerable<string> NamesIn(List<Rows> all) =>
                all.SelectMany(rows => rows.Under(""), (_, row) => row.Key).Distinct(StringComparer.Ordinal);
        }
    }
}
