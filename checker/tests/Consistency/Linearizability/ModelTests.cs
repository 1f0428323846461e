using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

/// <summary>
/// Each specification, call by call. A call is written <c>enqueue 1</c>, with a question mark where its outcome is not known; behind it stands the state that it leaves, <c>no</c> where it
/// cannot have happened, <c>unknown</c> where the model has no call with such a value, or <c>foreign</c> where it has
/// no such function. Marks before the call: <c>r</c> for one that changes nothing, <c>o</c> for one that says something
/// of the state before.
/// </summary>
internal sealed class ModelTests
{
    [Test]
    public void Register() => Tell(
        new RegisterModel(), "register", "nil",
        "ro read nil -> nil", "ro read 1 -> no", " write 1 -> 1", "ro read 1 -> 1",
        "o cas [1 2] -> 2", "o cas [1 2] -> no", " cas 1 -> unknown", " cas [1 2 3] -> unknown", " enqueue 1 -> foreign");

    [Test]
    public void The_register_model_starts_with_its_initial_value() => Tell(new RegisterModel(5), "register", "5", "ro read 5 -> 5", "ro read nil -> no");

    [Test]
    public void Counter() => Tell(
        new CounterModel(), "counter", "0",
        "ro read nil -> 0",
        "ro read 0 -> 0",
        " add 5 -> 5",
        "ro read nil -> no",
        "ro read 5 -> 5",
        " add -7 -> -2",
        "o incr -1 -> -1",
        "o incr 5 -> no",
        " incr nil -> 0",
        "o incr 9? -> 1",
        " add nil -> unknown",
        " add [1] -> unknown", " read [1] -> unknown", " write 1 -> foreign");

    [Test]
    public void Set() => Tell(
        new SetModel(), "set", "{}",
        "ro read nil -> {}",
        "ro read [] -> {}",
        " add 2 -> {2}",
        " add 1 -> {1 2}",
        " add 1 -> {1 2}",
        "ro read [2 1] -> {1 2}",
        "ro read [1] -> no",
        "ro read [1 1] -> no",
        "ro read [1 3] -> no",
        "ro read nil -> no",
        " remove 3 -> {1 2}", " remove 2 -> {1}", " add nil -> unknown", " remove nil -> unknown", " read 1 -> unknown", " write 1 -> foreign");

    [Test]
    public void Queue() => Tell(
        new QueueModel(), "queue", "[]",
        "ro dequeue nil -> []",
        "o dequeue 1 -> no",
        " enqueue 2 -> [2]",
        " enqueue 1 -> [2 1]",
        "ro dequeue nil -> no",
        "o dequeue 1 -> no",
        "o dequeue 2 -> [1]",
        " enqueue 3 -> [1 3]",
        " enqueue 4 -> [1 3 4]",
        "o dequeue nil? -> [3 4]", "o drain [4 3] -> no", "o drain [3] -> no", "o drain [3 4 5] -> no", "o drain [3 4] -> []", "o dequeue nil? -> []", " enqueue 1 -> [1]", "o drain nil? -> []",
        " enqueue nil -> unknown", " drain 1 -> unknown", " add 1 -> foreign");

    [Test]
    public void The_unordered_queue_model_has_the_expected_transitions() => Tell(
        new UnorderedQueueModel(), "unordered-queue", "{}",
        "ro dequeue nil -> {}",
        "o dequeue 1 -> no",
        " enqueue 2 -> {2}",
        " enqueue 1 -> {1 2}",
        " enqueue 1 -> {1 1 2}",
        "ro dequeue nil -> no",
        "o dequeue 3 -> no",
        "o dequeue 1 -> {1 2}",
        "o drain [1] -> no",
        "o drain [1 1] -> no",
        "o drain [2 1] -> {}",
        "o dequeue nil? -> {}",
        " enqueue 7 -> {7}",
        "o dequeue nil? -> {}",
        " enqueue 1 -> {1}",
        "o drain nil? -> {}",
        " enqueue nil -> unknown",
        " add 1 -> foreign");

    [Test]
    public void The_message_group_model_has_the_expected_transitions() => Tell(
        new MessageGroupModel(), "message-group", "[]",
        "ro receive nil -> []",
        "ro receive 1 -> no",
        " send 1 -> [1]",
        " send 2 -> [1 2]",
        "ro receive nil -> [1 2]",
        "ro receive 1 -> [1 2]",
        "ro receive 2 -> no",
        " delete 2 -> no",
        " delete 3 -> [1 2]",
        " delete 1 -> [2]",
        " delete 1 -> [2]",
        "o drain [1 2] -> no",
        "o drain [3] -> no",
        "o drain [2] -> []",
        " send 4 -> [4]",
        "o drain nil? -> []",
        " send nil -> unknown",
        " delete nil -> unknown",
        " drain 1 -> unknown",
        " enqueue 1 -> foreign");

    [Test]
    public void Mutex() => Tell(
        new MutexModel(), "mutex", "False", "o release nil -> no", "o acquire nil -> True", "o acquire nil -> no", "o release nil -> False", " read nil -> unknown");

    [Test]
    public void The_key_value_model_has_the_expected_transitions() => Tell(
        new KeyValueModel(), "kv", "",
        "ro get nil -> ",
        "ro read nil -> ",
        "ro get a -> no",
        " put a -> a",
        " append b -> ab",
        "ro get ab -> ab",
        "ro get a -> no",
        " write c -> c",
        " append nil -> c",
        "ro read c -> c",
        " put [1] -> unknown",
        " add 1 -> foreign");

    [Test]
    public void The_multi_register_model_has_the_expected_transitions() => Tell(
        new MultiRegisterModel(0), "multi-register", "{}",
        "ro txn [[r x 0]] -> {}",
        "ro txn [[read x 1]] -> no",
        " txn [[w x 1] [write y 2]] -> {x 1, y 2}",
        "o txn [[r x 1] [w x 3] [r x 3]] -> {x 3, y 2}",
        "o txn [[w x 4] [r x 3]] -> no",
        "ro read [[x 3] [y 2]] -> {x 3, y 2}",
        "ro read [[x 3] [y 3]] -> no",
        "ro read [[x nil]] -> no",
        " write [[x 5]] -> {x 5, y 2}",
        "o txn [[r x 7] [w x 7]]? -> {x 7, y 2}",
        "r txn [] -> {x 7, y 2}",
        " txn [[r x]] -> unknown",
        " txn [[cas x 1]] -> unknown",
        " read [[x 1 2]] -> unknown",
        " read 1 -> unknown", " get [[x 1]] -> unknown");

    [Test]
    public void A_nil_read_matches_any_value_when_nil_means_unknown() => Tell(
        new MultiRegisterModel(0, nilIsUnknown: true),
        "multi-register",
        "{}",
        " write [[x 5]] -> {x 5}",
        "r read [[x nil]] -> {x 5}",
        "ro read [[x nil] [x 5]] -> {x 5}",
        "ro read [[x nil] [x 4]] -> no");

    /// <summary>Appending never takes anything away, and putting begins anew: so a search knows which texts lead to no read.</summary>
    [TestCase("", "get ab", true)]
    [TestCase("a", "get ab", true)]
    [TestCase("ab", "get ab", true)]
    [TestCase("b", "get ab", false)]
    [TestCase("abc", "get ab", false)]
    [TestCase("a", "get nil", false)]
    public void A_string_state_can_reach_only_strings_that_it_prefixes(string state, string read, bool leads) =>
        Assert.That(((ILookahead<string>)new KeyValueModel()).LeadsTo(state, Parse(read)), Is.EqualTo(leads));

    [TestCase("put a", "get ab", true)]
    [TestCase("write a", "get ab", true)]
    [TestCase("put b", "get ab", false)]
    [TestCase("write abc", "get ab", false)]
    [TestCase("append a", "get ab", false)]
    public void Only_a_put_resets_the_string(string call, string read, bool resets) =>
        Assert.That(((ILookahead<string>)new KeyValueModel()).Resets(Parse(call), Parse(read)), Is.EqualTo(resets));

    /// <summary>States are equal when no later call can tell the difference, however they came about, and the cache of a search finds them by their hashes.</summary>
    [Test]
    public void Equal_states_reached_by_different_operations_compare_equal()
    {
        AreEqual(new QueueModel(), "enqueue 1; enqueue 2; enqueue 3; dequeue 1; dequeue 2", "enqueue 9; dequeue 9; enqueue 3", "enqueue 3; enqueue 3");
        AreEqual(new QueueModel(), "enqueue 1; enqueue 2", "enqueue 7; enqueue 1; enqueue 2; dequeue 7", "enqueue 2; enqueue 1");
        AreEqual(new UnorderedQueueModel(), "enqueue 1; enqueue 2; enqueue 2", "enqueue 2; enqueue 3; enqueue 1; enqueue 2; dequeue 3", "enqueue 1; enqueue 1; enqueue 2");
        AreEqual(new SetModel(), "add 1; add 2; add 1", "add 3; add 2; add 1; remove 3; remove 4", "add 1; add 3");
        AreEqual(new MultiRegisterModel(), "write [[x 1]]; write [[y 2]]", "write [[y 2]]; write [[x 7]]; write [[x 1]]", "write [[x 2] [y 1]]");
        AreEqual(new MultiRegisterModel(), "write [[x 1]]", "write [[x 1]]; write [[x 1]]", "write [[x 1] [y 1]]");
    }

    private static void AreEqual<TState>(IModel<TState> model, string one, string same, string other)
        where TState : notnull, IEquatable<TState>
    {
        var (state, equal, unlike) = (After(model, one), After(model, same), After(model, other));
        Assert.Multiple(() =>
        {
            Assert.That(state.Equals(equal) && equal.Equals((object)state), Is.True, one);
            Assert.That(state.GetHashCode(), Is.EqualTo(equal.GetHashCode()), one);
            Assert.That(state.GetHashCode(), Is.Not.EqualTo(unlike.GetHashCode()), other);
            Assert.That(state.Equals(unlike) || state.Equals(null), Is.False, other);
        });
    }

    private static TState After<TState>(IModel<TState> model, string calls)
        where TState : notnull, IEquatable<TState> =>
            calls.Split("; ")
                .Aggregate(
                    model.Initial,
                    (state, call) =>
                        model.Step(state, Parse(call), out var next) ? next! : throw new ArgumentException(call));

    /// <summary>A call with <c>no</c> leaves the state as it was.</summary>
    private static void Tell<TState>(IModel<TState> model, string name, string initial, params string[] calls)
        where TState : notnull, IEquatable<TState>
    {
        Assert.That((model.Name, $"{model.Initial}"), Is.EqualTo((name, initial)));
        var state = model.Initial;
        foreach (var line in calls)
        {
            var text = line[(line.IndexOf(' ') + 1)..line.IndexOf(" -> ", StringComparison.Ordinal)];
            var call = Parse(text);
            var (answer, marks) = ("unknown", "");
            if (model.Accepts(call))
            {
                answer = model.Step(state, call, out var next) ? $"{state = next}" : "no";
                marks = (model.IsReadOnly(call) ? "r" : "") + (model.IsObservation(call) ? "o" : "");
            }
            else if (line.EndsWith("foreign", StringComparison.Ordinal))
            {
                Assert.That(() => model.Step(state, call, out _), Throws.ArgumentException.With.Message.Contains($" does not support {call.Function}"), line);
                answer = "foreign";
            }

            Assert.That($"{marks} {text} -> {answer}", Is.EqualTo(line));
            Assert.That(model.BytesOf(state), Is.Positive);
        }
    }

    private static Call Parse(string text)
    {
        var isKnown = !text.EndsWith('?');
        var parts = text.TrimEnd('?').Split(' ', 2);
        var value = ValueOf(parts[1]);
        return CallTable.Pair(new HistoryBuilder().Add(parts[0], "x", value, value, 0, 1, isKnown ? OperationType.Ok : OperationType.Info, null).ToHistory())[0];
    }

    /// <summary>Numbers, words, <c>nil</c>, and lists of them in brackets.</summary>
    private static OperationValue ValueOf(string text)
    {
        var words = text.Replace("[", "[ ", StringComparison.Ordinal).Replace("]", " ]", StringComparison.Ordinal).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var at = 0;
        return Next();

        OperationValue Next()
        {
            var word = words[at++];
            if (word != "[")
                return word == "nil" ? OperationValue.Nil : long.TryParse(word, out var number) ? OperationValue.Of(number) : OperationValue.Of(word);
            var items = new List<OperationValue>();
            while (words[at] != "]")
                items.Add(Next());
            at++;
            return OperationValue.Of([.. items]);
        }
    }
}
