using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace TicketModel;

/// <summary>A machine that gives out tickets: <c>take</c> returns the next number, from 1 on, and <c>reset</c> begins anew.</summary>
public sealed class Tickets : IModel<long>
{
    public string Name => "tickets";

    /// <summary>The last ticket that was given out.</summary>
    public long Initial => 0;

    /// <summary>Whether a call may happen in a state, with what it answered; and the state it leaves.</summary>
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
