using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace TicketModel;

/// <summary>
/// An example model of a ticket dispenser: <c>take</c> returns the next number, starting at 1, and <c>reset</c>
/// restarts the sequence.
/// </summary>
public sealed class Tickets : IModel<long>
{
    public string Name => "tickets";

    /// <summary>The initial state. The state is the last ticket issued, or 0 for none.</summary>
    public long Initial => 0;

    /// <summary>Checks whether a call and its result are valid in <c>state</c>, and computes the next state.</summary>
    public bool Step(long state, in Call call, out long next)
    {
        next = call.Function == "reset" ? 0 : state + 1;

        // An operation with an unknown outcome may have received any ticket.
        return call.Function == "reset" || !call.IsOk || call.Value.Integer == next;
    }

    public bool IsReadOnly(in Call call) => false;

    public bool IsObservation(in Call call) => call.Function == "take";

    public bool Accepts(in Call call) => call.Function is "take" or "reset";
}
