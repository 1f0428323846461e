namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>
/// Infers from a Raft group's stores whether each request was applied, since the log records no outcomes. Gives no
/// result if replicas disagree, are empty or have garbage-collected the request's rows.
/// </summary>
internal sealed class StoredOutcomes(List<LoggedRequest> requests, GroupStore[] stores)
{
    private readonly ILookup<(string, ulong), LoggedRequest> _commits =
        requests.Where(one => one.Phase == RequestPhase.Commit).ToLookup(one => one.Transaction);

    /// <summary>Checks whether every replica stored all rows of a request or, for a PREPARE, of its COMMIT.</summary>
    public bool HasAll(LoggedRequest request) =>
        request.Rows.Count > 0
        && (request.Phase == RequestPhase.Prepare ? _commits[request.Transaction] : [request]).Any(commit =>
            commit.Index >= request.Index && HoldsEverywhere(commit, store =>
                request.Rows.TrueForAll(row => Find(store, commit, row.Key)?.HasValue(row.Value) == true)));

    /// <summary>Checks whether no replica stored any row of a request.</summary>
    public bool LacksAll(LoggedRequest request) => request.Rows.Count > 0 && HoldsEverywhere(request, store =>
        !request.Rows.Exists(row => Find(store, request, row.Key)?.HasValue(row.Value) == true));

    /// <summary>
    /// Corrects a COMMIT's rows to the values on which all replicas agree. Omits rows that no replica stored.
    /// </summary>
    public List<Mutation> Correct(LoggedRequest commit, List<Mutation> rows) =>
    [
        .. from row in rows
           where !HoldsEverywhere(commit, store => Find(store, commit, row.Key) is null)
           let stored = Find(stores[0], commit, row.Key) ?? row
           select HoldsEverywhere(commit, store => Find(store, commit, row.Key)?.HasValue(stored.Value) == true)
               ? stored : row,
    ];

    private static Mutation? Find(GroupStore store, LoggedRequest request, string key) =>
        store.ByVersion.GetValueOrDefault((key, request.Commit));

    private bool HoldsEverywhere(LoggedRequest request, Predicate<GroupStore> holds) =>
        Array.FindAll(stores, store => store.Index >= request.Index && store.Versions.Count > 0) is [_, ..] passed
        && Array.TrueForAll(passed, store => request.Commit > store.RetentionMark && holds(store));
}
