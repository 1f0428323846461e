using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class HistoryEditorTests
{
    private static readonly RunRecord Run =
        new LoggedRun().Calls("write a CNRYa").Calls("read a nil").Calls("read b nil").ToRecord();

    private static readonly List<Attempt> Attempts = Attempt.Pair(Run.History, ClientRequest.Of);

    [Test]
    public void Every_correction_raises_the_version_but_an_exemption_is_not_counted_as_an_edit()
    {
        var editor = new HistoryEditor(Run.History);
        Action[] changes =
        [
            () => editor.Add(Run.History[0], Run.History[1]), () => editor.RemoveAdded("a", 0),
            () => editor.Unacknowledge("CNRYa"), () => editor.InvokeAt(Attempts[1], 0),
            () => editor.ExcuseFailure(Attempts[2]),
        ];

        foreach (var (done, change) in changes.Index())
        {
            change();
            Assert.That((editor.Version, editor.Edits), Is.EqualTo((done + 1, Math.Min(done + 1, 4))));
        }
    }

    [TestCase("a", 2, ExpectedResult = 6)]
    [TestCase("a", 3, ExpectedResult = 8)]
    [TestCase("b", 2, ExpectedResult = 8)]
    public int RemoveAdded_removes_only_later_additions_of_the_key(string key, long after)
    {
        var editor = new HistoryEditor(Run.History);
        editor.Add(Run.History[2], Run.History[3]);
        editor.RemoveAdded(key, after);
        return editor.ApplyTo(Run).History.Count;
    }

    [Test]
    public void Invocations_move_only_back_and_keep_the_order_of_time()
    {
        var editor = new HistoryEditor(Run.History);

        Assert.That(editor.InvokeAt(Attempts[1], Attempts[1].Invocation.Time), Is.False);
        editor.InvokeAt(Attempts[1], 1_000_000);
        editor.InvokeAt(Attempts[2], 500_000);

        Assert.That(
            editor.ApplyTo(Run).History.Select(one => $"{one.Index}:{one.Process}"),
            Is.EqualTo(["0:0", "1:2", "1:1", "1:0", "3:1", "5:2"]));
    }
}
