namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

/// <summary>Random histories that a correct store can produce, for every model, in the notation of <see cref="CallScript"/>.</summary>
internal sealed class ValidHistories(Random random)
{
    private readonly Dictionary<string, List<int>> _held = new() { ["x"] = [], ["y"] = [] };
    private int _next;

    /// <exception cref="ArgumentException">The model has no generator here yet.</exception>
    public string Of(string model)
    {
        var hasKeys = random.Next(2) == 0;
        var calls = Enumerable.Range(0, random.Next(4, 14))
            .Select(_ => hasKeys && random.Next(2) == 0 ? "y" : "x")
            .Select(key => Dress(Call(model, _held[key], ++_next), hasKeys ? key : null));
        return string.Join("; ", calls);
    }

    /// <summary>Adds the key, and now and then hides the outcome.</summary>
    private string Dress(string call, string? key)
    {
        var name = call.Split(' ')[0];
        var outcome = random.Next(8) == 0 && !name.EndsWith('!') && !name.Contains(':') ? "?" : "";
        return $"{name}{outcome}{(key is null ? "" : $"/{key}")}{call[name.Length..]}";
    }

    private string KeyOf(List<int> held) => held == _held["x"] ? "x" : "y";

    private string Call(string model, List<int> held, int fresh)
    {
        var all = $"[{string.Join(' ', held)}]";
        var last = held.Count == 0 ? "nil" : $"{held[^1]}";
        var first = held.Count == 0 ? "nil" : $"{held[0]}";
        var (reads, isVariant) = (random.Next(2) == 0, random.Next(3) == 0);
        return model switch
        {
            "register" or "cas-register" => reads ? $"read {last}" : Add(isVariant ? $"cas [{last} {fresh}]" : $"write {fresh}"),
            "causal" or "monotonic-reads" or "stats" => reads ? $"0:read nil -> {last}" : Add($"0:write {fresh}"),
            "expiry" => reads ? $"read {last}" : Add($"write [{fresh} 60000]"),
            "multi-register" or "rw-register" or "long-fork" =>
                reads ? $"txn [[:r a nil]] -> [[:r a {last}]]" : Add($"txn [[:w a {fresh}] [:w b {fresh}]]"),
            "list-append" => reads ? $"txn [[:r a nil]] -> [[:r a {all}]]" : Add($"txn [[:append a {fresh}]]"),
            "kv" => reads ? $"get nil -> \"{string.Concat(held)}\"" : Add($"append \"{fresh}\""),
            "set" => reads ? $"read {all}" : isVariant && held.Count > 0 ? Take($"remove {first}") : Add($"add {fresh}"),
            "set-full" => reads ? $"read {all}" : Add($"add {fresh}"),
            "causal-reverse" or "comments" => reads ? $"read {all}" : Add($"write {fresh}"),
            "counter" or "counter-bounds" => reads ? $"read {held.Sum()}" : Add($"add {fresh}"),
            "queue" or "unordered-queue" or "total-queue" => !reads ? Add($"enqueue {fresh}")
                : isVariant ? Take($"drain nil -> {all}", held.Count) : Take($"dequeue nil -> {first}"),
            "message-queue" => !reads ? Add($"send [g {fresh}]") : !isVariant ? $"receive nil -> {first}"
                : held.Count > 0 ? Take($"delete {first}") : "drain nil -> []",
            "visibility" => reads ? Take($"receive nil -> {first}") : Add($"send [g {fresh}]"),
            "sorted-set" => reads ? $"read [{string.Join(' ', held.Select(one => $"[m{one} {one}]"))}]"
                : isVariant && held.Count > 0 ? Take($"remove m{first}") : Add($"add [m{fresh} {fresh}]"),
            "redis" => reads ? $"read [[LLEN {KeyOf(held)} nil]] -> [[LLEN {KeyOf(held)} {held.Count}]]"
                : Add($"command [[RPUSH {KeyOf(held)} a nil]] -> [[RPUSH {KeyOf(held)} a {held.Count + 1}]]"),
            "dynamodb" or "s3" or "sqs" => reads
                ? ServiceCalls.Read(model, KeyOf(held), held)
                : Add(ServiceCalls.Write(model, KeyOf(held), fresh)),
            "mutex" => held.Count == 0 ? Add("acquire") : Take("release"),
            "bank" or "bank-balances" =>
                reads ? $"read [[a {500 - held.Sum()}] [b {held.Sum()}]]" : Add($"transfer [a b {fresh}]"),
            "unique-ids" => $"generate nil -> {fresh}",
            "adya-g2" => held.Count == 0 ? Add("insert [k [1 nil]]") : "insert! [k [nil 2]]",
            "kafka" => reads
                ? $"poll [[:poll]] -> [[:poll {{k [{string.Join(' ', held.Select(one => $"[{one} {one}]"))}]}}]]"
                : Add($"send [[:send k {fresh}]] -> [[:send k [{fresh} {fresh}]]]"),
            _ => throw new ArgumentException($"write a generator for {model}", nameof(model)),
        };

        string Add(string call)
        {
            held.Add(fresh);
            return call;
        }

        string Take(string call, int count = 1)
        {
            held.RemoveRange(0, Math.Min(count, held.Count));
            return call;
        }
    }
}
