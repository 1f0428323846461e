using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Search;

internal sealed class EventListTests
{
    [Test]
    public void A_call_is_lifted_and_put_back_with_both_its_events()
    {
        var events = new EventList(Sketch.Of("write 1 @0-25; write 2 ?; write 3 @20-30").Calls);
        events.Lift(0);
        Assert.That(Told(events), Is.EqualTo("2 begins, 2 ends"));

        events.Lift(2);
        Assert.That((events.IsEmpty, events.IsBeginning(events.First), events.IsEnd(events.First)), Is.EqualTo((true, false, false)));

        events.PutBack(2);
        events.PutBack(0);
        Assert.That(Told(events), Is.EqualTo("0 begins, 2 begins, 0 ends, 2 ends"));
    }

    private static string Told(EventList events)
    {
        var told = new List<string>();
        for (var entry = events.First; !events.IsHead(entry); entry = events.Next(entry))
            told.Add(events.IsEnd(entry) ? $"{events.CallOfEnd(entry)} ends" : $"{entry} begins");
        return string.Join(", ", told);
    }
}
